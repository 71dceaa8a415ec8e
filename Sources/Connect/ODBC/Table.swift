/// The result of a query, with every value as text, so that no decimal passes through floating point.
package struct Table: Equatable, Sendable {
    package var columns: [String]
    /// The rows, in which nil stands for NULL, and for text that ``index(of:)`` refuses.
    package var rows: [[String?]]
    /// The type of each column, or nothing if the table didn't come from a driver.
    package var types: [ColumnType] = []
    /// The remedy for each column that has had a value that isn't UTF-8, by the column's index.
    var encodingRemedies: [Int: String] = [:]

    package init(columns: [String], rows: [[String?]]) {
        self.columns = columns
        self.rows = rows
    }

    /// Returns the index of a column, ignoring case, because databases differ in the case to which they fold names.
    ///
    /// It throws if the column has text that isn't UTF-8. Such text does no harm in a column that nobody reads.
    package func index(of column: String) throws(ODBCError) -> Int? {
        let name = column.lowercased()
        guard let index = columns.firstIndex(where: { $0.lowercased() == name }) else { return nil }
        guard let remedy = encodingRemedies[index] else { return index }
        throw ODBCError("the column \(column) has text that is not UTF-8: \(remedy)")
    }
}

package enum ColumnType: Equatable, Sendable {
    case wholeNumber
    /// A date with a time of day.
    case time
    case other
}

/// The value for a `?` of a statement, which is the only way in which a value reaches a database.
package enum Parameter: Equatable, Sendable {
    case integer(Int64)
    /// An end of a range, for which the nearest value of the column's type may stand in.
    case bound(Int64)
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
    ///
    /// It does nothing where a snapshot would make the database's writers wait, so the caller must notice changes.
    func beginSnapshot() async throws
    /// Ends a series of queries, and the snapshot if there is one.
    func finish() async
}
