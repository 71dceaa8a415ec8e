import Foundation
import ShopCore
import Shops

/// A product or a variation as the API returns it.
struct Product: Row {
    /// The value of `manage_stock`.
    enum Keeper { case itself, parent, nobody }

    static let fields = CodingKeys.allCases.map(\.rawValue).joined(separator: ",")

    var id: Int
    /// The variable product of a variation, or 0.
    ///
    /// The list of one product's variations may leave it out.
    var parentID: Int
    /// The SKU, or an empty string.
    ///
    /// A variation without one shows its parent's.
    var sku: String
    /// Who keeps the stock number.
    var keeper: Keeper
    var stock: Decimal
    /// The regular price, or an empty string.
    var price: String
    var isVirtual: Bool
    var hasVariations: Bool

    var isService: Bool { isVirtual && keeper == .nobody }
    var handle: ProductHandle { .one(id: id, parent: parentID) }

    /// Returns the path of a variable product's variations, or for 0 that of the products.
    static func list(under parent: Int) -> String {
        parent == 0 ? "products" : "products/\(parent)/variations"
    }

    func shopProduct(currency: String) -> ShopProduct {
        ShopProduct(
            sku: sku,
            handle: handle.text,
            stock: keeper == .itself ? stock.quantity : nil,
            price: price.isEmpty ? nil : ShopAmount.minorUnits(price, currency: currency)
        )
    }

    enum CodingKeys: String, CodingKey, CaseIterable {
        case id, sku, type, virtual, variations
        case parentID = "parent_id"
        case keeper = "manage_stock"
        case stock = "stock_quantity"
        case price = "regular_price"
    }

    init(from decoder: any Decoder) throws {
        let values = try decoder.container(keyedBy: CodingKeys.self)
        id = try values.decode(Int.self, forKey: .id)
        // Products that were once part of a group still name it as their parent.
        let isVariation = try values.decodeIfPresent(String.self, forKey: .type)?.hasSuffix(
            "variation"
        )
        parentID = isVariation == true ? try values.decode(Int.self, forKey: .parentID) : 0
        sku = try values.decodeIfPresent(String.self, forKey: .sku) ?? ""
        if (try? values.decode(String.self, forKey: .keeper)) == "parent" {
            keeper = .parent
        } else {
            keeper = try values.decode(Bool.self, forKey: .keeper) ? .itself : .nobody
        }
        stock = try values.decodeIfPresent(Number.self, forKey: .stock)?.value ?? 0
        // Plugins for prices turn the text into a number.
        price =
            (try? values.decode(String.self, forKey: .price))
            ?? (try? values.decode(Decimal.self, forKey: .price))?.description ?? ""
        isVirtual = try values.decodeIfPresent(Bool.self, forKey: .virtual) ?? false
        hasVariations = (try? values.nestedUnkeyedContainer(forKey: .variations))?.isAtEnd == false
    }
}

/// The place at which a SKU is written.
enum ProductHandle: Equatable {
    case one(id: Int, parent: Int)
    /// Several products have the SKU, so each could sell the same units.
    case ambiguous(ids: String)

    init(text: String) {
        let numbers = text.split(separator: "/").compactMap { Int($0) }
        self = numbers.count == 2 ? .one(id: numbers[1], parent: numbers[0]) : .ambiguous(ids: text)
    }

    var text: String {
        switch self {
        case .one(let id, let parent): "\(parent)/\(id)"
        case .ambiguous(let ids): ids
        }
    }
}
