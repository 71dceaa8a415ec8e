import ConnectSupport
import Ledger

/// An item as a store's database describes it.
struct Product: Equatable, Sendable {
    var sku: SKU
    var title: String
    var price: Money?
    /// The attributes that have a value, sorted by name.
    var attributes: [Attribute]
    var barcode: String?
}

/// The columns of a table of products.
struct ProductColumns: Columns {
    static let section = "products"
    static let parameterCount = 0

    let sku: String
    let title: String?
    let price: String?
    let barcode: String?
    /// The columns that become attributes of the same names.
    let attributes: [String]

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError) {
        sku = try table.text("sku") ?? "sku"
        title = try table.text("title")
        price = try table.text("price")
        barcode = try table.text("barcode")
        attributes = try table.texts("attributes") ?? []
    }

    var names: [String] { [sku] + [title, price, barcode].compactMap(\.self) + attributes }

    func product(_ row: SourceRow, currency: String?) throws(BadRow) -> Product {
        let sku = try row.sku(sku)
        guard !row.values.values.contains("__debezium_unavailable_value") else {
            throw BadRow(
                "Debezium left out a large value: set the table's REPLICA IDENTITY to FULL"
            )
        }
        return Product(
            sku: sku,
            title: row[title] ?? sku.text,
            price: try row.price(price, in: currency),
            attributes: attributes.compactMap { name in
                row[name].map { Attribute(name: name, value: $0) }
            }.sortedByName,
            barcode: row[barcode]
        )
    }
}
