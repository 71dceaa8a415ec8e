import Ledger

/// The tables of a known point-of-sale system, and the settings that read them.
///
/// In its texts, `{table}` stands for that table's name in the database, and `{store}` for the store's id.
struct TillLayout: Sendable {
    let name: String
    /// The columns that the queries use, by table.
    ///
    /// An installation may give all tables one prefix.
    let tables: [(name: String, columns: String)]
    /// The query for each location's value and name.
    let locations: String
    /// The sections of the settings, whose queries are literal strings of TOML.
    let sections: String

    /// Returns the settings for a database, or nil if it doesn't have this layout.
    func content(in schema: SourceSchema, for store: LocationID) -> SettingsDraft.Content? {
        let suffix = tables[0].name
        for candidate in schema.tables where candidate.name.lowercased().hasSuffix(suffix) {
            let prefix = candidate.name.lowercased().dropLast(suffix.count)
            guard var names = names(in: schema, prefix: String(prefix)) else { continue }
            names.append(("store", SettingsDraft.slug(store.text)))
            func filled(_ text: String) -> String {
                names.reduce(text) { $0.replacing("{\($1.key)}", with: $1.value) }
            }
            let found = schema.rows(filled(locations)).compactMap { row in
                row[0].map { (value: $0, name: row[1]) }
            }
            guard !found.isEmpty else { continue }
            return SettingsDraft.Content(locations: found, sections: ["", filled(sections)])
        }
        return nil
    }

    private func names(in schema: SourceSchema, prefix: String) -> [(key: String, value: String)]? {
        var names: [(key: String, value: String)] = []
        for (name, columns) in tables {
            guard let table = schema.tables.first(where: { $0.name.lowercased() == prefix + name }),
                Set(columns.split(separator: " ").map(String.init))
                    .isSubset(of: table.columns.map { $0.lowercased() })
            else { return nil }
            names.append((name, table.quoted))
        }
        return names
    }
}
