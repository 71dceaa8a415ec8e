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

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError) {
        sku = try table.text("sku") ?? "sku"
        quantity = try table.text("quantity") ?? "quantity"
        version = isPushed ? nil : try table.text("version")
    }

    var names: [String] { [sku, quantity] + [version].compactMap(\.self) }
}
