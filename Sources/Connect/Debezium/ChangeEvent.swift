/// One of Debezium's events, reduced to the columns that the reader wants.
package struct ChangeEvent: Codable, Equatable, Sendable {
    package enum Operation: String, Codable, Sendable {
        case create = "c"
        case update = "u"
        case delete = "d"
        /// A row as a snapshot found it.
        case snapshot = "r"
        case truncate = "t"
        case heartbeat
        /// A change that concerns no wanted row, and only shows that Debezium is at work on its table.
        case other
        /// An event that lacks what every change must have; ``ChangeEvent/problem`` says what.
        case unreadable
    }

    /// The place of a row in its table's snapshot.
    package enum SnapshotPart: String, Codable, Sendable {
        case first, middle, last
        /// The last row of all tables.
        case end
    }

    package var operation: Operation
    package var table = ""
    /// The names of the table's database and schema, of which a database system may have only one.
    package var container: [String]?
    /// The place in the source's log, as text that never falls from one change of a row to the next.
    ///
    /// It is empty if the log is of an unknown kind.
    package var position = ""
    /// The milliseconds since 1970 at which the source made the change, or Debezium the heartbeat.
    package var time: UInt64 = 0
    /// The row before the change, which may have only its key, with NULL values left out.
    package var before: [String: String] = [:]
    package var after: [String: String] = [:]
    /// Hashes of all columns of the row, wanted or not, which tell apart two changes at one position.
    package var beforeDigest: String?, afterDigest: String?
    /// It is nil for a change, and for a row of an incremental snapshot, which runs among the changes.
    package var snapshotPart: SnapshotPart?
    package var problem: String?

    package init(_ operation: Operation) { self.operation = operation }

    /// The table's full name, such as `till.public.stock`.
    package var path: String { ((container ?? []) + [table]).joined(separator: ".") }

    /// Returns whether a name means the event's table, in any case, and with or without its database or schema.
    package func isOf(_ name: String) -> Bool {
        let (name, table) = (name.lowercased(), table.lowercased())
        // An event that was stored without its container has been matched already.
        guard let container = container?.map({ $0.lowercased() }) else {
            return name == table || name.hasSuffix("." + table)
        }
        let prefixes = container + [container.joined(separator: ".")]
        return name == table || prefixes.contains { name == "\($0).\(table)" }
    }

    /// The event as one that concerns no wanted row.
    package var stripped: ChangeEvent {
        var event = self
        (event.operation, event.before, event.after) = (.other, [:], [:])
        return event
    }
}

/// The columns to read from one table's events.
package struct WantedTable: Equatable, Sendable {
    package var columns: [String]
    /// The number of decimals of each column that comes as bytes in events without a schema.
    package var scales: [String: Int]

    package init(columns: [String], scales: [String: Int] = [:]) {
        self.columns = columns
        self.scales = scales
    }
}
