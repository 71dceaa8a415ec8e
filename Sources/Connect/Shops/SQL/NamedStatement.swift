import ConnectSupport
import ODBC

/// A SQL statement whose parameters have names, such as `:sku`.
struct NamedStatement: Sendable {
    /// The statement with a `?` for each parameter.
    private(set) var sql = ""
    private(set) var names: [String] = []

    init(_ text: String) {
        var names: [String] = []
        // Quoted text, comments and PostgreSQL's casts have colons that are no parameters.
        sql = text.replacing(/'[^']*'|"[^"]*"|--[^\n]*|::\w*|:([A-Za-z]\w*)/) { match in
            guard let name = match.1 else { return match.0 }
            names.append(String(name))
            return "?"
        }
        self.names = names
    }

    /// Reads a statement that must use all of the `required` parameters, and may use the `optional` ones.
    init?(
        _ table: SettingsTable,
        _ key: String,
        required: [String],
        optional: [String] = []
    ) throws(SettingsError) {
        guard let text = try table.text(key) else { return nil }
        self.init(text)
        let known = required + optional
        if let name = names.first(where: { !known.contains($0) }) {
            let list = known.map { ":\($0)" }.joined(separator: ", ")
            throw table.error(key, "has :\(name), but its parameters are \(list)")
        }
        if let name = required.first(where: { !names.contains($0) }) {
            throw table.error(key, "must use the parameter :\(name)")
        }
    }

    /// Runs the statement, and returns the number of rows that it changed.
    func run(in database: ODBCDatabase, _ values: [String: Parameter]) async throws -> Int {
        try await database.execute(sql, names.map { values[$0] ?? .null })
    }
}
