import AgentCore
import CLIOutput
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
    /// The seconds for which SQL reads a row again, to notice an edit or a deletion.
    ///
    /// Later deletions are purges.
    let lookBack: Int64
    let time: String?
    let sku: String
    let quantity: String
    /// Whether the quantity is the change of stock, and so is negative for a sale.
    let isSigned: Bool
    /// Whether the settings say so either way.
    let isSignStated: Bool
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
        let signed = try table.flag("signed")
        (isSigned, isSignStated) = (signed ?? false, signed != nil)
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

    /// Returns the unit price of a sale or a return, in the currency's smallest unit, or nil for any other row.
    func amount(of row: SourceRow, currency: String?) -> Int64? {
        guard let currency, let text = row[price], let kind = try? readKind(of: row),
            [.sale, .return].contains(kind)
        else { return nil }
        return ScaledNumber(text, decimals: Money.decimals(of: currency))?.value
    }

    /// Whether a row is a sale whose sign makes it a void.
    func isVoid(_ row: SourceRow) -> Bool { soldUnits(of: row) < 0 }

    private func soldUnits(of row: SourceRow) -> Int64 {
        guard (try? readKind(of: row)) == .sale, let text = row[quantity],
            let units = ScaledNumber(text, decimals: Measure.decimalsMax)?.value
        else { return 0 }
        return isSigned ? -units : units
    }

    /// Checks that most sales are no voids, which they would be under the wrong setting `signed`.
    func checkSign(of rows: [SourceRow]) throws(SourceError) {
        let surplus = rows.reduce(0) { $0 - soldUnits(of: $1).signum() }
        guard surplus > (isSignStated ? 2 : 0) else { return }
        throw SourceError(
            """
            most recent sales would be booked as returns. Set signed = true in the movements if a sale's \(quantity) is \
            negative, and otherwise signed = false
            """
        )
    }

    /// Returns all that a row books, or all that undoes it.
    ///
    /// The ledger has no negative prices. So a discount line books its money as the opposite movement at the positive
    /// price, and an adjustment moves the stock as the row says.
    func entries(
        _ row: SourceRow,
        in measure: Measure,
        currency: String?,
        zone: TimeZone = .gmt,
        isReversed: Bool = false
    ) throws(BadRow) -> [SourceEntry] {
        var values = row.values
        let isDiscount = amount(of: row, currency: currency) ?? 0 < 0
        if isDiscount, let price {
            values[price]?.removeFirst()
            if let order { values[order] = nil }
        }
        guard
            let entry = try entry(
                isDiscount ? SourceRow(values) : row,
                in: measure,
                currency: currency,
                zone: zone,
                isReversed: isReversed != isDiscount
            )
        else { return [] }
        guard isDiscount else { return [entry] }
        let change = -2 * entry.change(by: entry.lines[0])
        var stock = SourceEntry(
            .adjustment(reason: .sourceAdjustment),
            lines: [SourceEntry.Line(sku: entry.lines[0].sku, quantity: change)],
            document: entry.document
        )
        stock.time = entry.time
        // The rise comes first, so that no order seems oversold in between.
        return change > 0 ? [stock, entry] : [entry, stock]
    }

    /// Returns the movement of a row, or the one that undoes it, or nil if it moves nothing.
    private func entry(
        _ row: SourceRow,
        in measure: Measure,
        currency: String?,
        zone: TimeZone,
        isReversed: Bool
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
