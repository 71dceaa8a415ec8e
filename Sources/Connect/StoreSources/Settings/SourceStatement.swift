import ConnectSupport
import ODBC

/// A query or statement from the settings, in which each `:location` has become a parameter.
struct SourceStatement: Sendable {
    let sql: String
    /// The index among all parameters of each `:location`, with its value.
    private var locations: [(index: Int, value: String)] = []
    /// The number of `?` that the user wrote.
    private(set) var parameterCount = 0

    var namesLocation: Bool { !locations.isEmpty }

    /// Whether the query as a whole returns only its first rows, in any of the databases' dialects.
    var hasLimit: Bool {
        let text = sql.lowercased()
        return text.contains(/^\s*select\s+(distinct\s+)?(top|first)[\s(]+\d/)
            || text.contains(/\s(limit|rows|fetch\s+(first|next))\s+\d+[^()']*$/)
    }

    init(
        _ text: String,
        of key: String,
        in table: SettingsTable,
        at location: String?
    ) throws(SettingsError) {
        var (sql, rest, count) = ("", text[...], 0)
        // Texts, quoted names, comments and PostgreSQL's casts are matched only so that they are skipped.
        let token = /(?s)'[^']*'|"[^"]*"|`[^`]*`|--[^\n]*|\/\*.*?\*\/|::|\?|:location(?!\w)/
        while let match = rest.firstMatch(of: token) {
            let found = rest[match.range]
            sql += rest[..<match.range.lowerBound] + (found == ":location" ? "?" : found)
            rest = rest[match.range.upperBound...]
            if found == ":location" {
                guard let location else {
                    throw table.error(key, "has :location, which needs the store's key locations")
                }
                locations.append((count, location))
            }
            if found == ":location" || found == "?" { count += 1 }
        }
        self.sql = sql + rest
        parameterCount = count - locations.count
    }

    /// Returns all parameters, given those for the `?` that the user wrote.
    func parameters(_ given: [Parameter]) -> [Parameter] {
        var all = given
        for (index, value) in locations { all.insert(.text(value), at: min(index, all.count)) }
        return all
    }
}
