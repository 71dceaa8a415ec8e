import Debezium

/// What the reader of Debezium's events knows about the source as a whole.
struct EventState: Codable, Equatable {
    enum Snapshot: String, Codable {
        /// Rows of the balances are arriving, and nothing is counted before an item has all of its rows.
        case running
        case ended
    }

    /// By section: the full name of the table whose events it gets, or an empty string if that isn't known yet.
    var tables: [String: String] = [:]
    /// The columns by which the rows of the balances are remembered.
    var balanceKey: [String]?
    /// A number that rises when the balances begin anew, with a snapshot or because their table is emptied.
    var generation = 0
    var snapshot: Snapshot?
    /// The latest time in the last snapshot of the balances.
    var snapshotTime: UInt64 = 0
    /// Whether that snapshot was seen from its first row, so that an item without a row has no stock.
    var hasAllBalances = false
    /// Whether a snapshot has ended, so that every row of the store is remembered.
    var hadSnapshot = false
    /// By section: the position at which its table was last emptied.
    private var truncations: [String: String] = [:]
    /// The number of movements that have arrived, and the number of the first since their table was last emptied.
    var movementCount: Int64 = 0, firstMovement: Int64 = 1
    /// Whether deleted movements wait for the end of their run.
    var hasDeletions = false
    /// The code of the product that was deleted last, and the position of that event.
    var deletedCode: String?, deletedAt: String?

    /// Notes that a section's table was emptied, or returns false if the event is a repeat.
    mutating func note(truncation event: ChangeEvent, of section: String) -> Bool {
        guard event.position > truncations[section] ?? "" else { return false }
        truncations[section] = event.position
        return true
    }

    /// Notes that a section's table has had an event.
    mutating func note(
        _ event: ChangeEvent,
        in table: EventTable,
        orElse recount: String
    ) throws(SourceError) {
        let path = event.container == nil ? "" : event.path
        guard let known = tables[table.section], !known.isEmpty else {
            tables[table.section] = path
            return
        }
        guard !path.isEmpty, known != path else { return }
        throw SourceError(
            """
            events for \(table.section) have come from both \(known) and \(path): give the setting table the full \
            name. \(recount)
            """
        )
    }
}

extension Record {
    /// An ``EventState``.
    ///
    /// This name and those below begin with ``row``, so that a recount deletes them.
    static let eventState = row + "state"
    /// By first SKU: an ``ItemTotal``.
    static let total = row + "total/"
    /// By ``SeenRow/number``: present for each movement that exists.
    static let arrival = row + "arrival/"
    /// By ``SeenRow/number``: a recent movement that was deleted, until its run ends.
    static let deletion = row + "deletion/"
}
