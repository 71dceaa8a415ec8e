import ConnectSupport
import Foundation
import ODBC
import ShopCore

/// A query from the settings, which selects all rows of one kind.
///
/// The adapter filters it as a subquery.
struct ShopQuery: Sendable {
    /// One row, whose values are trimmed, and nil if they are NULL or their column is absent.
    struct Row {
        fileprivate let columns: [String: Int]
        fileprivate let values: [String?]

        func raw(_ column: String) -> String? { columns[column].flatMap { values[$0] } }

        subscript(column: String) -> String? { raw(column)?.trimmingCharacters(in: .whitespaces) }
    }

    private let key: String
    private let sql: String
    private let required: [String]
    private let optional: [String]

    init?(
        _ table: SettingsTable,
        _ key: String,
        required: [String],
        optional: [String] = []
    ) throws(SettingsError) {
        guard let text = try table.text(key) else { return nil }
        sql = text.trimmingCharacters(in: .whitespacesAndNewlines.union([";"]))
        (self.key, self.required, self.optional) = (key, required, optional)
    }

    func rows(
        in database: ODBCDatabase,
        where condition: String = "1 = 1",
        _ parameters: [Parameter] = []
    ) async throws -> [Row] {
        let table = try await select("*", in: database, where: condition, parameters)
        var columns: [String: Int] = [:]
        for name in required + optional { columns[name] = try table.index(of: name) }
        if let name = required.first(where: { columns[$0] == nil }) {
            throw ShopFailure.failed("the query \(key) has no column \(name): name one with AS")
        }
        // A misspelled optional column would be taken for an absent one, and its amounts would be lost.
        if let name = table.columns.first(where: { columns[$0.lowercased()] == nil }) {
            let known = (required + optional).joined(separator: ", ")
            throw ShopFailure.failed(
                "the query \(key) has the column \(name), but may have only \(known)"
            )
        }
        return table.rows.map { Row(columns: columns, values: $0) }
    }

    /// Returns the rows whose `column` has one of the values.
    func rows(
        in database: ODBCDatabase,
        where column: String,
        isIn values: [String]
    ) async throws -> [Row] {
        guard !values.isEmpty else { return [] }
        let marks = values.map { _ in "?" }.joined(separator: ", ")
        return try await rows(
            in: database,
            where: "q.\(column) IN (\(marks))",
            values.map { .text($0) }
        )
    }

    func select(
        _ columns: String,
        in database: ODBCDatabase,
        where condition: String = "1 = 1",
        _ parameters: [Parameter] = []
    ) async throws -> Table {
        do {
            // The line break ends a comment at the end of the query.
            let text = "SELECT \(columns) FROM (\(sql)\n) q WHERE \(condition)"
            return try await database.query(text, parameters)
        } catch {
            throw ShopFailure.failed("the query \(key) failed: \(error)")
        }
    }
}
