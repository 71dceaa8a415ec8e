import ConnectSupport
import Ledger

/// The columns of a table with the stock of each item.
struct BalanceColumns: Columns {
    static let section = "balances"
    static let parameterCount = 0

    let sku: String
    let quantity: String
    /// A number or time that never falls for an item, unless the database is restored.
    let version: String?
    /// The columns that identify a row for Debezium.
    let key: [String]
    /// Whether a lasting difference from the movements is corrected, and not only reported.
    let corrects: Bool

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError) {
        sku = try table.text("sku") ?? "sku"
        quantity = try table.text("quantity") ?? "quantity"
        version = isPushed ? nil : try table.text("version")
        key = isPushed ? try table.texts("key") ?? [sku] : [sku]
        corrects = try table.flag("correct") ?? true
    }

    var names: [String] { [sku, quantity] + key + [version].compactMap(\.self) }
}
