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
    /// The unit in which the store counts the item, or nil if the source doesn't say.
    var unit: String?
    /// The id and the title of the product that the item is a variant of, or empty strings.
    var product = "", productTitle = ""
    var options: [Attribute] = []
    /// Whether the store no longer sells the item.
    var isDiscontinued = false

    /// The measure that the item gets if the catalogue lacks it.
    var measure: Measure {
        unit.map { Measure(unit: $0, decimals: Measure.defaultDecimals(for: $0)) } ?? .piece
    }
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
    let unit: String?
    let product: String?
    let productTitle: String?
    /// The columns that become a variant's options of the same names.
    let options: [String]
    let discontinued: String?

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError) {
        sku = try table.text("sku") ?? "sku"
        title = try table.text("title")
        price = try table.text("price")
        barcode = try table.text("barcode")
        attributes = try table.texts("attributes") ?? []
        unit = try table.text("unit")
        product = try table.text("product")
        productTitle = try table.text("productTitle")
        options = try table.texts("options") ?? []
        discontinued = try table.text("discontinued")
        guard product != nil || productTitle == nil && options.isEmpty else {
            throw table.error("product", "must name the column that groups the variants")
        }
    }

    var names: [String] {
        let optional = [title, price, barcode, unit, product, productTitle, discontinued]
        return [sku] + optional.compactMap(\.self) + attributes + options
    }

    func product(_ row: SourceRow, currency: String?) throws(BadRow) -> Product {
        let sku = try row.sku(sku)
        guard !row.values.values.contains("__debezium_unavailable_value") else {
            throw BadRow(
                "Debezium left out a large value: set the table's REPLICA IDENTITY to FULL"
            )
        }
        var found = Product(
            sku: sku,
            title: row[title] ?? sku.text,
            price: try row.price(price, in: currency),
            attributes: Self.values(of: attributes, in: row).sortedByName,
            barcode: row[barcode]
        )
        found.isDiscontinued = row.isSet(discontinued)
        if let unit, let name = row[unit] {
            found.unit = Measure.unit(named: name)
            guard found.unit != nil else {
                let known = Measure.units.joined(separator: ", ")
                throw BadRow("\(unit) is not a known unit: let the query return piece, \(known)")
            }
        }
        if let id = row[product] {
            (found.product, found.productTitle) = (id, row[productTitle] ?? "")
            found.options = Self.values(of: options, in: row)
        }
        return found
    }

    private static func values(of columns: [String], in row: SourceRow) -> [Attribute] {
        columns.compactMap { name in row[name].map { Attribute(name: name, value: $0) } }
    }
}
