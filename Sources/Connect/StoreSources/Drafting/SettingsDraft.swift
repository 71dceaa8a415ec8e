import Foundation
import JSON
package import Ledger

/// A first version of the settings for a store, from a known layout of its tables or else from their names.
package struct SettingsDraft {
    /// What was found out about a database.
    struct Content {
        /// The value by which the database knows each of its locations, with the location's name if it has one.
        var locations: [(value: String, name: String?)] = []
        /// The lines of the sections below `[[store]]`.
        var sections: [String] = []
    }

    package let text: String

    package init(of connection: String, for location: LocationID, currency: String?) throws {
        let schema = try SourceSchema(connection)
        var lines = [
            "# A draft: check it, and then run `estoque-connect dry-run \(location)`."
        ]
        let content: Content
        let known = TillLayout.all.lazy.compactMap { layout in
            layout.content(in: schema, for: location).map { (name: layout.name, content: $0) }
        }
        if let found = known.first {
            lines.append("# The tables are those of \(found.name).")
            content = found.content
        } else {
            lines.append("# Everything is guessed from the names of these tables and columns:")
            lines += schema.tables.map {
                "#   " + Self.quoted("\($0.name): \($0.columns.joined(separator: ", "))")
            }
            content = LayoutGuess(schema).content
        }
        lines += [
            "", #"data = "connect-data""#, "", "[cluster]", #"nodes = ["127.0.0.1:7011"]"#, "",
            "[[store]]",
        ]
        lines += Self.locationLines(content.locations, first: location)
        if ["pwd", "password"].contains(where: connection.lowercased().contains) {
            lines.append("# The connection string has a password, so put it into this file.")
            lines.append(Self.line("connectionFile", "store.odbc"))
        } else {
            lines.append(Self.line("connection", connection))
        }
        if currency == nil {
            lines.append("# EUR is only the default: give the currency of the store's prices.")
        }
        lines.append(Self.line("currency", currency ?? "EUR"))
        text = (lines + content.sections).joined(separator: "\n")
    }

    /// Gives the store the database's location of the same name, or else the first, and invents ids for the others.
    private static func locationLines(
        _ locations: [(value: String, name: String?)],
        first store: LocationID
    ) -> [String] {
        guard !locations.isEmpty else { return [line("location", store.text)] }
        let own = locations.firstIndex {
            ($0.name ?? $0.value).lowercased() == store.text.lowercased()
        }
        var lines: [String] = []
        if locations.count > 1 {
            lines.append(
                "# Give each of the database's locations its id in the ledger, and remove those that you don't want:"
            )
            lines += locations.compactMap { location in
                location.name.map { "#   \(quoted(location.value)) is \(quoted($0))" }
            }
        }
        var taken: Set = [store.text]
        let pairs = locations.enumerated().map { index, location in
            var id = store.text
            if index != own ?? 0 {
                id = slug(location.name ?? "location \(location.value)")
                while id.isEmpty || !taken.insert(id).inserted { id += "\(index + 1)" }
            }
            return "\(quoted(id)) = \(quoted(location.value))"
        }
        return lines + ["locations = { \(pairs.joined(separator: ", ")) }"]
    }

    /// Returns a name's ASCII letters and digits in lower case, with hyphens between its words.
    static func slug(_ name: String) -> String {
        let plain = name.folding(options: .diacriticInsensitive, locale: nil).lowercased()
        let words = plain.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }
        return String(words.joined(separator: "-").prefix(40))
    }

    static func line(_ key: String, _ value: String) -> String { "\(key) = \(quoted(value))" }

    /// Quotes text for TOML, whose strings in double quotes have the escapes of JSON.
    static func quoted(_ text: String) -> String {
        let isLiteral =
            text.contains("\"")
            && text.unicodeScalars.allSatisfy { (" "..."~").contains($0) && $0 != "'" }
        return isLiteral ? "'\(text)'" : JSONValue.string(text).rendered
    }
}
