import Foundation
import NIOCore
import ShopCore
import Shops

/// Writes stock numbers and prices: one batch for the products, and one for the variations of each parent.
struct ProductWriter {
    private struct Change: Encodable {
        var id: Int
        /// The difference to the stock number.
        ///
        /// Unlike a new number, it keeps a sale made since the product was read.
        var delta: Decimal?
        var price: String?

        enum CodingKeys: String, CodingKey {
            case id
            case delta = "inventory_delta"
            case price = "regular_price"
        }
    }

    /// The answer to one change: the product as it is now, or an error.
    private struct Outcome: Decodable {
        var id: Int
        var error: APIError?
        var product: Product?

        enum CodingKeys: CodingKey { case id, error }

        init(from decoder: any Decoder) throws {
            let values = try decoder.container(keyedBy: CodingKeys.self)
            id = try values.decode(Int.self, forKey: .id)
            error = try values.decodeIfPresent(APIError.self, forKey: .error)
            product = error == nil ? try Product(from: decoder) : nil
        }
    }

    private struct Outcomes: Decodable { var update: [Outcome] }

    let shop: RESTClient
    let currency: String
    /// Why no price may be written.
    ///
    /// Stock numbers are written all the same.
    let priceProblem: String?

    func write(_ writes: [ProductWrite]) async throws -> [ProductWrite.Result] {
        var results = [ProductWrite.Result](repeating: .outdated, count: writes.count)
        var parents: [Int] = []
        var batches: [Int: [(index: Int, change: Change)]] = [:]
        for (index, write) in writes.enumerated() {
            switch ProductHandle(text: write.product.handle) {
            case .ambiguous(let ids):
                results[index] = .refused("the products \(ids) have this SKU: give each its own")
            case .one(let id, let parent):
                let change = Change(
                    id: id,
                    delta: write.stock.flatMap {
                        Decimal(string: ($0 - (write.product.stock ?? .zero)).text)
                    },
                    price: priceProblem == nil
                        ? write.price.map { ShopAmount.text($0, currency: currency) } : nil
                )
                if let priceProblem, write.stock == nil {
                    results[index] = .refused(priceProblem)
                    continue
                }
                if batches[parent] == nil { parents.append(parent) }
                batches[parent, default: []].append((index, change))
            }
        }
        // The batches keep the order of the writes, in which the urgent ones come first.
        for parent in parents {
            // A batch that might be cut off is not begun. Its products are read and written again.
            guard let batch = batches[parent], shop.deadline - .now() > .seconds(60) else { break }
            let outcomes: Outcomes = try await shop.post(
                Product.list(under: parent) + "/batch",
                ["update": batch.map(\.change)]
            )
            guard outcomes.update.map(\.id) == batch.map(\.change.id) else {
                throw ShopFailure.failed("the shop's answer to a batch is about other products")
            }
            for (entry, outcome) in zip(batch, outcomes.update) {
                results[entry.index] = result(of: writes[entry.index], outcome)
            }
        }
        return results
    }

    private func result(of write: ProductWrite, _ outcome: Outcome) -> ProductWrite.Result {
        if let error = outcome.error { return error.isMissing ? .outdated : .refused("\(error)") }
        let now = outcome.product?.shopProduct(currency: currency)
        if write.stock != nil, now?.stock == nil { return .outdated }
        if let price = write.price, now?.price != price {
            return .refused(
                priceProblem ?? "the shop doesn't keep the price: find the plugin that sets it"
            )
        }
        return .written
    }
}
