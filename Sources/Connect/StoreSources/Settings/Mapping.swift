import ConnectSupport
import Debezium
import Foundation
import ODBC

/// The names of the columns that mean something in one kind of table.
protocol Columns: Sendable {
    /// The name of the kind's section in the settings.
    static var section: String { get }
    /// The number of `?` that a query of this kind has.
    static var parameterCount: Int { get }

    init(_ table: SettingsTable, isPushed: Bool) throws(SettingsError)
    /// All columns that are read.
    var names: [String] { get }
}

/// Where one kind of row comes from, and what its columns mean.
struct Mapping<Kind: Columns>: Sendable {
    /// The SQL query, or the name of the table whose changes Debezium sends.
    let origin: String
    let statement: SourceStatement
    let columns: Kind
    /// The rows of Debezium's table that are the store's.
    let filter: RowFilter
    private var scales: [String: Int] = [:]

    init?(_ table: SettingsTable?, isPushed: Bool, at location: String?) throws(SettingsError) {
        guard let table else { return nil }
        let key = isPushed ? "table" : "query"
        origin = try table.required(key, table.text)
        statement = try SourceStatement(origin, of: key, in: table, at: location)
        columns = try Kind(table, isPushed: isPushed)
        filter = try RowFilter(isPushed ? table.section("where") : nil, at: location)
        guard isPushed || origin.count(where: { $0 == "?" }) >= Kind.parameterCount else {
            throw table.error("query", "must have two parameters, as in: WHERE id BETWEEN ? AND ?")
        }
        guard isPushed, let section = try table.section("scales") else { return }
        for column in section.keys { scales[column] = try section.integer(column, in: 0...38) }
    }

    var wanted: WantedTable { WantedTable(columns: columns.names + filter.columns, scales: scales) }

    var namesLocation: Bool { statement.namesLocation || filter.namesLocation }

    /// Runs the query, and returns the mapped columns of its rows.
    func rows(
        in database: some SQLDatabase,
        _ parameters: [Parameter] = []
    ) async throws -> [SourceRow] {
        let table: Table
        do {
            table = try await database.query(statement.sql, statement.parameters(parameters))
        } catch let error as ODBCError {
            throw SourceError("the \(Kind.section) can't be read: \(error)")
        }
        let places = try columns.names.map { name in
            guard let index = try table.index(of: name) else {
                let found = table.columns.joined(separator: ", ")
                throw SourceError(
                    "the query for \(Kind.section) has no column \(name), only: \(found)"
                )
            }
            return (name: name, index: index)
        }
        return table.rows.map { values in
            var row: [String: String] = [:]
            for place in places { row[place.name] = values[place.index] }
            return SourceRow(row)
        }
    }
}

/// A statement of the user's, and the value that each of its `?` gets.
struct WriteStatement<Field: RawRepresentable<String> & CaseIterable & Sendable>: Sendable {
    let statement: SourceStatement
    private var fields: [Field] = []

    var sql: String { statement.sql }

    init?(_ table: SettingsTable?, at location: String?) throws(SettingsError) {
        guard let table else { return nil }
        let text = try table.required("statement", table.text)
        statement = try SourceStatement(text, of: "statement", in: table, at: location)
        for name in try table.required("parameters", table.texts) {
            guard let field = Field(rawValue: name) else {
                let known = Field.allCases.map(\.rawValue).joined(separator: ", ")
                throw table.error("parameters", "may list only: \(known)")
            }
            fields.append(field)
        }
    }

    /// Checks what can be known without running the statement, which is in the section `name`.
    func check(_ name: String, in database: ODBCDatabase) async throws {
        guard fields.count >= statement.parameterCount else {
            throw SourceError(
                "the statement of \(name) has \(statement.parameterCount) ?, but its parameters list \(fields.count)"
            )
        }
        if let error = try await database.unknownName(in: sql, parameters { _ in .null }) {
            throw SourceError("the statement of \(name) can't run: \(error)")
        }
    }

    func parameters(_ value: (Field) -> Parameter) -> [Parameter] {
        statement.parameters(fields.map(value))
    }
}
