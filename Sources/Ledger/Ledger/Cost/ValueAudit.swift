/// Checks that opening value + purchases − cost of sales − shrinkage ± differences equals the stock's value.
///
/// The stored totals must match the stored levels, and each level must continue from its previous journal row. If the
/// audit sees the journal from its first row, the totals must also match the rows.
package struct ValueAudit {
    /// The number of the invariant in docs/rules.md.
    package static let invariant = 17
    /// The maximum number of levels that are followed one by one, which bounds memory; the totals cover all levels.
    package static let levelsMax = 1_000_000

    private var totals: CostTotals?
    private var journaled = CostTotals(currency: "")
    private var levels: [LevelKey: (stored: StockValue, last: StockValue?)] = [:]
    private var storedValue: Int64 = 0
    /// The levels' value in transit, less that of the transfers' records.
    private var unexplainedTransit: Int64 = 0
    private var hasWholeJournal = false
    private var hasSeenValues = false
    private var faults: [String] = []
    package private(set) var isOverfull = false

    package init() {}

    package mutating func visit(_ record: CostRecord, key: StoreRecordKey) {
        switch (record, key.kind) {
        case (.totals(let stored), .costTotals): totals = stored
        case (.level(let level), .levelValue):
            storedValue &+= level.value.total
            unexplainedTransit &+= level.value.inTransit
            let key = LevelKey(rawValue: key.place)
            if track(key) { levels[key]?.stored = level.value }
        case (.transit(units: _, let amount), .transitValue): unexplainedTransit &-= amount
        case (.sources, .costSources), (.delivered, .deliveredUnits), (.lastCosted, .lastCosted):
            break
        default: report("the record stored under \(key) has the wrong kind")
        }
    }

    package mutating func follow(_ row: JournalRow, describe: (LevelKey) -> String) {
        if row.sequence == 1 { hasWholeJournal = true }
        guard hasSeenValues || !row.values.isEmpty else { return }
        hasSeenValues = true
        journaled.add(row)
        func fault(_ key: LevelKey, _ detail: String) -> String {
            "journal row \(row.sequence): \(describe(key)): \(detail)"
        }
        var moves = Dictionary(row.movements.map { ($0.key, $0) }) { first, _ in first }
        for change in row.values {
            if let detail = change.violation(of: moves.removeValue(forKey: change.key)) {
                report(fault(change.key, detail))
            }
            guard track(change.key) else { continue }
            let last = levels[change.key]?.last ?? (hasWholeJournal ? StockValue() : change.before)
            if last != change.before {
                report(fault(change.key, "the value doesn't continue from the previous row"))
            }
            levels[change.key]?.last = change.after
        }
        for move in row.movements where move.onHand != 0 && moves[move.key] != nil {
            report(fault(move.key, "stock moved without a change of value"))
        }
    }

    /// Runs the checks that need all records and rows, and returns every violation found.
    package mutating func finish(describe: (LevelKey) -> String) -> [LedgerViolation] {
        let totals = totals ?? CostTotals(currency: "")
        if totals.balance != storedValue {
            report("the stock is worth \(storedValue), but its flows add up to \(totals.balance)")
        }
        if totals.flows[ValueFlow.transfer.rawValue] != 0 {
            report("transfers delivered another value than they took")
        }
        if unexplainedTransit != 0 {
            report("the value in transit differs from the transfers' by \(unexplainedTransit)")
        }
        journaled.currency = totals.currency
        if hasWholeJournal, journaled != totals {
            report("the totals of purchases, sales and other flows differ from the journal's")
        }
        let differing = levels.filter { _, level in
            level.stored != level.last ?? (hasWholeJournal ? StockValue() : level.stored)
        }
        for key in differing.keys.sorted() {
            report("\(describe(key)): its value differs from that of its last journal row")
        }
        return faults.map { LedgerViolation(invariant: Self.invariant, detail: $0) }
    }

    /// Starts following a level, and returns false if too many are followed already.
    private mutating func track(_ key: LevelKey) -> Bool {
        guard levels[key] == nil else { return true }
        isOverfull = isOverfull || levels.count == Self.levelsMax
        if !isOverfull { levels[key] = (StockValue(), nil) }
        return !isOverfull
    }

    private mutating func report(_ detail: String) {
        // One damaged record can spoil every later row, and the first faults suffice to find it.
        if faults.count < 100 { faults.append(detail) }
    }
}

extension ValueChange {
    /// Returns what is wrong with the change, given the row's movement of the same level.
    fileprivate func violation(of move: Movement?) -> String? {
        let change = after.total - before.total
        let explained = flow.amount + difference + sales + losses + opening
        guard change == explained else {
            return "the value changed by \(change), but its flow and difference are \(explained)"
        }
        guard after.amount == 0 || after.amount.signum() == after.units.signum(),
            after.inTransit >= 0
        else { return "\(after.units) units can't be worth \(after.amount)" }
        guard let onHand = move?.after.onHand, after.units != 0 else { return nil }
        let fits = after.units < 0 ? after.units == onHand : after.units <= onHand
        return fits ? nil : "\(after.units) units have a cost, but \(onHand) are on hand"
    }
}
