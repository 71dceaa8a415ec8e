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
        /// An event that lacks what every change must have; ``ChangeEvent/problem`` says what.
        case unreadable
    }

    package var operation: Operation
    package var table = ""
    /// The place in the source's log, as text that sorts in the order of the changes to one row.
    package var position = ""
    /// The milliseconds since 1970 at which the source made the change, or Debezium the heartbeat.
    package var time: UInt64 = 0
    /// The row before the change, which may have only its key, with NULL values left out.
    package var before: [String: String] = [:]
    package var after: [String: String] = [:]
    package var problem: String?

    package init(_ operation: Operation) { self.operation = operation }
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
