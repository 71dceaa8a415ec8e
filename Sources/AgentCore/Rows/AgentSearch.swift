package import Ledger

/// How items are found: the same words, whatever keeps the rows.
package enum AgentSearch {
    /// Words that are looked at.
    package static let wordsMax = 8

    /// Words are looked for in its first line, and codes in the others.
    package static func label(_ item: Item) -> String {
        item.title.lowercased() + item.codes.map(line).joined()
    }

    package static func line(of code: String) -> String { "\n\(ItemCode(code).text)\n" }

    /// The words of a question.
    package static func words(_ text: String) -> [String] {
        text.lowercased().split(separator: " ").prefix(wordsMax).map(String.init)
    }
}
