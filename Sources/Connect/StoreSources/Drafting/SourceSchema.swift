import ODBC

/// The tables of a store's database that the user may read, and how its SQL is written.
struct SourceSchema {
    struct SourceTable: Equatable {
        var name: String
        /// The name as a query must write it.
        var quoted: String
        var columns: [String]
        var types: [ColumnType]

        /// Returns the column that has the earliest of the names, ignoring case and punctuation.
        func column(_ names: [String], of type: ColumnType? = nil) -> String? {
            let fitting = zip(columns, types).filter { type == nil || $0.1 == type }.map(\.0)
            return names.lazy.compactMap { name in fitting.first { $0.letters == name } }.first
        }
    }

    private(set) var tables: [SourceTable] = []
    private let connection: ODBCConnection
    private let quote: String

    init(_ text: String) throws {
        connection = try ODBCConnection(text)
        quote = connection.identifierQuote
        for row in try connection.tables().rows {
            guard row.count > 2, let name = row[2], !name.hasPrefix("sqlite_"),
                !["information_schema", "sys"].contains(row[1]?.lowercased())
            else { continue }
            let parts = [row[1], name].compactMap(\.self).filter { !$0.isEmpty }
            let path = parts.map(quoted).joined(separator: ".")
            // A table that this user may not read is of no use.
            guard let found = try? connection.query("SELECT * FROM \(path) WHERE 1 = 0") else {
                continue
            }
            tables.append(
                SourceTable(name: name, quoted: path, columns: found.columns, types: found.types)
            )
        }
        guard !tables.isEmpty else {
            throw SourceError("the database has no table that this user can read")
        }
    }

    func quoted(_ name: String) -> String {
        quote.isEmpty ? name : quote + name.replacing(quote, with: quote + quote) + quote
    }

    /// Returns the clause that limits a result, which follows `ORDER BY`.
    func limit(_ count: Int) -> String {
        ["PostgreSQL", "MariaDB", "MySQL", "SQLite"].contains(connection.system)
            ? "LIMIT \(count)" : "OFFSET 0 ROWS FETCH FIRST \(count) ROWS ONLY"
    }

    /// Returns a query's rows, or none if it fails, because a draft can do without any sample.
    func rows(_ sql: String) -> [[String?]] { (try? connection.query(sql).rows) ?? [] }

    /// Returns the lowest of a column's different values, without the blanks that pad them.
    func values(of column: String, in table: SourceTable, count: Int) -> [String] {
        rows("SELECT DISTINCT \(quoted(column)) FROM \(table.quoted) ORDER BY 1 \(limit(count))")
            .compactMap { SourceRow($0[0].map { [column: $0] } ?? [:])[column] }
    }
}

extension String {
    /// The letters of a name in lower case, by which names are compared.
    var letters: String { lowercased().filter(\.isLetter) }
}
