import AgentCore
import ConnectSupport
import Foundation
import Ledger

/// The columns of a table of movements or of sales lines.
struct MovementColumns: Columns {
    /// What a row means.
    enum Kind: String, CaseIterable {
        case sale, `return`, receipt, loss, adjustment, ignore
    }

    static let section = "movements"
    static let parameterCount = 2

    /// The column by which SQL reads the rows, or nil for Debezium.
    let cursor: String?
    /// Whether the cursor is a time, which rows may share, and not a number of their own.
    let hasTimeCursor: Bool
    /// The columns that identify a row.
    let key: [String]
    /// The seconds for which SQL reads a row again, to notice an edit or a deletion. Later deletions are purges.
    let lookBack: Int64
    let time: String?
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
        let named = isPushed ? nil : try table.text("cursor")
        let listed = try table.texts("key")
        cursor = isPushed ? nil : named ?? "id"
        hasTimeCursor = !isPushed && listed != nil
        guard named != nil || !hasTimeCursor else {
            throw table.error("key", "needs cursor, which then names the column with the time")
        }
        key = listed ?? [cursor ?? "id"]
        let duration = try table.duration("lookBack")
        lookBack = duration?.components.seconds ?? 7 * 86_400
        time = try table.text("time") ?? (hasTimeCursor ? cursor : nil)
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
        key + [sku, quantity] + [cursor, time, kind, price, document, order].compactMap(\.self)
    }

    /// All that the settings say about a row's meaning.
    var meaning: [String?] {
        [sku, quantity, "\(isSigned)", kind, price, document, order, time]
            + kinds.map { "\($0.key)=\($0.value)" }.sorted()
    }

    /// Returns a hash of what the row says, which differs if another row has taken its key.
    func fingerprint(_ row: SourceRow) -> String {
        let units = row[quantity].flatMap { ScaledNumber($0, decimals: Measure.decimalsMax) }
        return digest([row[sku], units.map { "\($0.value)" }, row[document]])
    }

    /// Returns the movement of a row, or the one that undoes it, or nil if it moves nothing.
    func entry(
        _ row: SourceRow,
        in measure: Measure,
        currency: String?,
        zone: TimeZone = .gmt,
        isReversed: Bool = false
    ) throws(BadRow) -> SourceEntry? {
        let kind = try readKind(of: row)
        guard kind != .ignore else { return nil }
        let sku = try row.sku(sku)
        let units = try row.quantity(quantity, in: measure)
        let lowers = !isSigned && [.sale, .loss].contains(kind)
        let change = lowers != isReversed ? -units : units
        guard change != 0 else { return nil }
        var line = SourceEntry.Line(sku: sku, quantity: change)
        // The goods have moved whatever their price was, so a bad price is only left out.
        if [.sale, .return].contains(kind) { line.price = try? row.price(price, in: currency) }
        let booked: SourceEntry.Kind
        switch kind {
        case .sale where change < 0, .return where change < 0:
            line.quantity = -change
            booked = .sale(order: row.reference(order))
        case .sale, .return: booked = .adjustment(reason: .sourceReturn)
        case .receipt where change > 0: booked = .receipt
        case .loss: booked = .adjustment(reason: Reference(unchecked: "LOSS"))
        case .receipt, .adjustment, .ignore: booked = .adjustment(reason: .sourceAdjustment)
        }
        var entry = SourceEntry(booked, lines: [line], document: row.reference(document))
        if kind == .sale, change > 0 { entry.voidedOrder = row.reference(order) }
        if let time, let text = row[time] {
            // Debezium writes a local time as if it were UTC, whereas a number in a table is a Unix time.
            guard let read = SourceTime(text, numbersAreLocal: cursor == nil) else {
                throw BadRow("\(time) is not a time such as 2027-01-31 18:45:00")
            }
            entry.time = read.instant(in: zone)
        }
        return entry
    }

    private func readKind(of row: SourceRow) throws(BadRow) -> Kind {
        guard let kind else { return .sale }
        guard let known = kinds[try row.text(kind)] else {
            throw BadRow("\(kind) has a value that the setting kinds doesn't list")
        }
        return known
    }
}
