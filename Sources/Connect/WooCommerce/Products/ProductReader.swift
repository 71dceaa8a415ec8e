import ShopCore

/// Reads a shop's products and variations.
struct ProductReader {
    /// A place in the catalogue.
    ///
    /// Each page of products is followed by the variations of each variable one.
    private struct Position: TextPosition {
        struct Parent: Codable {
            var id: Int
            var sku: String
            var position = ListPosition()
        }

        var parents: [Parent] = []
        /// The next page of products, or nil after the last.
        var products: ListPosition? = ListPosition()
    }

    /// The maximum length of a list of SKUs in a URL.
    ///
    /// Web servers accept 8 KB for the whole line.
    private static let queryLimit = 4_000

    let shop: RESTClient
    let currency: String

    func page(at text: String?) async throws -> ProductPage {
        var position = try text.map(Position.init(text:)) ?? Position()
        var rows: [Product] = []
        if var parent = position.parents.popLast() {
            let next: ListPosition?
            (rows, next, _) = try await shop.page(
                of: Product.list(under: parent.id),
                at: parent.position
            )
            rows.removeAll { $0.sku == parent.sku }
            for index in rows.indices { rows[index].parentID = parent.id }
            if let next {
                parent.position = next
                position.parents.append(parent)
            }
        } else if let products = position.products {
            (rows, position.products, _) = try await shop.page(of: "products", at: products)
            position.parents = rows.filter(\.hasVariations).map { .init(id: $0.id, sku: $0.sku) }
        }
        let hasEnded = position.parents.isEmpty && position.products == nil
        return ProductPage(
            products: rows.filter { !$0.sku.isEmpty && !$0.isService }.map {
                $0.shopProduct(currency: currency)
            },
            next: hasEnded ? nil : try position.text()
        )
    }

    /// Looks products up by SKU, which is the only way to get variations of several parents at once, and reveals duplicates.
    func products(withSKUs skus: [String]) async throws -> [ShopProduct] {
        var found: [String: [Int: Product]] = [:]
        for query in Self.queries(for: skus) {
            let rows: [Product] = try await shop.all(of: "products", ["sku": query])
            for row in rows { found[row.sku, default: [:]][row.id] = row }
        }
        return skus.compactMap { sku in
            let all = (found[sku] ?? [:]).values.sorted { $0.id < $1.id }
            // A variable product that keeps no stock sells nothing under its own SKU.
            let selling = all.filter { !$0.hasVariations || $0.keeper == .itself }
            let fullest = selling.max { $0.stock < $1.stock }
            guard var product = (fullest ?? all.first)?.shopProduct(currency: currency) else {
                return nil
            }
            if selling.count > 1 {
                let ids = selling.prefix(3).map { "\($0.id)" }.joined(separator: " and ")
                product.handle = ProductHandle.ambiguous(ids: ids).text
            }
            return product
        }
    }

    /// Joins SKUs into comma-separated lists that fit into a URL.
    ///
    /// A SKU that contains a comma gets a query of its own, because the shop finds it no other way.
    static func queries(for skus: [String]) -> [String] {
        var lists: [String] = []
        var length = queryLimit
        for sku in skus where !sku.contains(",") {
            let added = APIKey.encoded(sku + ",").utf8.count
            if length + added > queryLimit {
                lists.append(sku)
                length = added
            } else {
                lists[lists.count - 1] += "," + sku
                length += added
            }
        }
        return lists + skus.filter { $0.contains(",") }
    }
}
