/// The result of a query, with every value as text, so that no decimal passes through floating point.
package struct Table: Equatable, Sendable {
    package var columns: [String]
    /// The rows, in which nil stands for NULL.
    package var rows: [[String?]]

    package init(columns: [String], rows: [[String?]]) {
        self.columns = columns
        self.rows = rows
    }
}

/// The value for a `?` of a statement, which is the only way in which a value reaches a database.
package enum Parameter: Equatable, Sendable {
    case integer(Int64)
    case text(String)
    case null
}

/// A failure of a database, of its driver or of the connection to it.
package struct ODBCError: Error, Equatable, CustomStringConvertible {
    package let description: String
    /// Whether the database refused the statement's values, for their type or for a constraint.
    package let isAboutValues: Bool

    package init(_ description: String, state: String = "") {
        self.description = state.isEmpty ? description : "\(description) (SQLSTATE \(state))"
        // SQLite's driver has one state for all errors.
        isAboutValues =
            ["22", "23"].contains(state.prefix(2)) || description.contains("constraint failed")
    }
}

/// A SQL database, which connects when it is first used and again after each failure.
package protocol SQLDatabase: Sendable {
    /// Runs a statement, and returns its rows.
    func query(_ sql: String, _ parameters: [Parameter]) async throws -> Table
    /// Makes the following queries see one state of the database, until ``finish()`` or a failure.
    func beginSnapshot() async throws
    /// Ends a series of queries, and the snapshot if there is one.
    func finish() async
}
