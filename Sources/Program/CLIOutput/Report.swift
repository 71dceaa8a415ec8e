import Foundation
package import JSON
package import ProcessSupport

/// The result that a command prints when it is done: tables for people, or one JSON object.
package struct Report {
    package var json: JSONValue
    package var tables: [Table]
    /// Lines of text that follow the tables.
    ///
    /// They are not part of the JSON output.
    package var notes: [String] = []

    package init(json: JSONValue, tables: [Table], notes: [String] = []) {
        (self.json, self.tables, self.notes) = (json, tables, notes)
    }

    package func print(as format: OutputFormat) {
        switch format {
        case .json: Terminal.out(json.rendered)
        case .table:
            let colour = Terminal.outHasColour
            let parts =
                tables.map { $0.rendered(colour: colour) }
                + (notes.isEmpty ? [] : [notes.map(Printable.text).joined(separator: "\n")])
            Terminal.out(parts.joined(separator: "\n\n"))
        }
    }
}

extension Terminal {
    /// Whether standard output is a colour terminal, and the user has not set `NO_COLOR` (https://no-color.org).
    package static var outHasColour: Bool {
        let environment = ProcessInfo.processInfo.environment
        return outIsTerminal && environment["NO_COLOR", default: ""].isEmpty
            && environment["TERM"] != "dumb"
    }
}
