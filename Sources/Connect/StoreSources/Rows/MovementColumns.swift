import AgentCore
import ConnectSupport
import Ledger

/// The columns of a table of movements or of sales lines.
struct MovementColumns: Columns {
    /// What a row means.
    enum Kind: String, CaseIterable {
        case sale, `return`, receipt, loss, adjustment, ignore
    }

    static let section = "movements"
    static let parameterCount = 2

    /// The columns that identify a row: for SQL the cursor alone, and for Debezium the table's key.
    let key: [String]
    let sku: String
    let quantity: String
    /// Whether the quantity is the change of stock, and so is negative for a sale.
    let isSigned: Bool
    let kind: String?
    /// The meaning of each value of the column `kind`.
    private var kinds = Dictionary(uniqueKeysWithValues: Kind.allCases.map { ($0.rawValue, $0) })
    let price: String?
    let document: String?
    let order: String?

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError) {
        key = isPushed ? try table.texts("key") ?? ["id"] : [try table.text("cursor") ?? "id"]
        guard !key.isEmpty else { throw table.error("key", "must list at least one column") }
        sku = try table.text("sku") ?? "sku"
        quantity = try table.text("quantity") ?? "quantity"
        isSigned = try table.flag("signed") ?? false
        kind = try table.text("kind")
        price = try table.text("price")
        document = try table.text("document")
        order = try table.text("order")
        guard let section = try table.section("kinds") else { return }
        guard kind != nil else { throw table.error("kinds", "needs kind, which names the column") }
        for code in section.keys { kinds[code] = try section.choice(code) }
    }

    var names: [String] {
        key + [sku, quantity] + [kind, price, document, order].compactMap(\.self)
    }

    /// Returns a hash of what the row says, which differs if another row has taken its key.
    func fingerprint(_ row: SourceRow) -> String {
        let units = row[quantity].flatMap { ScaledNumber($0, decimals: Measure.decimalsMax) }
        return digest([row[sku], units.map { "\($0.value)" }, row[document]])
    }

    /// Returns the movement of a row, or nil if it moves nothing.
    func entry(
        _ row: SourceRow,
        in measure: Measure,
        currency: String?
    ) throws(BadRow) -> SourceEntry? {
        let kind = try meaning(of: row)
        guard kind != .ignore else { return nil }
        let sku = try row.sku(sku)
        let units = try row.quantity(quantity, in: measure)
        let change = !isSigned && [.sale, .loss].contains(kind) ? -units : units
        guard change != 0 else { return nil }
        var line = SourceEntry.Line(sku: sku, quantity: change)
        let booked: SourceEntry.Kind
        switch kind {
        case .sale where change < 0, .return where change < 0:
            // The goods have left whatever their price was, so a bad price is only left out.
            line = SourceEntry.Line(
                sku: sku,
                quantity: -change,
                price: try? row.price(price, in: currency)
            )
            booked = .sale(order: row.reference(order))
        case .sale, .return: booked = .adjustment(reason: .sourceReturn)
        case .receipt where change > 0: booked = .receipt
        case .loss: booked = .adjustment(reason: Reference(unchecked: "LOSS"))
        case .receipt, .adjustment, .ignore: booked = .adjustment(reason: .sourceAdjustment)
        }
        return SourceEntry(booked, lines: [line], document: row.reference(document))
    }

    private func meaning(of row: SourceRow) throws(BadRow) -> Kind {
        guard let kind else { return .sale }
        guard let known = kinds[try row.text(kind)] else {
            throw BadRow("\(kind) has a value that the setting kinds doesn't list")
        }
        return known
    }
}
