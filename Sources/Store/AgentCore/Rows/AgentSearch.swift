package import Ledger

/// How items are found: the same words, whatever keeps the rows.
package enum AgentSearch {
    /// What a search has found among a part of the items.
    package struct Found: Equatable, Sendable {
        package var items: [Item]
        /// After which SKU it goes on; nil: it has enough, or the part was not full.
        package var last: String?

        package init(items: [Item], last: String?) {
            self.items = items
            self.last = last
        }
    }

    /// Words that are looked at.
    package static let wordsMax = 8

    /// Words are looked for in its first line, and codes in the others.
    package static func label(_ item: Item) -> String {
        item.title.lowercased() + item.codes.map { "\n\(ItemCode($0).text)\n" }.joined()
    }

    package static func codes(in label: String) -> [ItemCode] {
        label.utf8.drop { $0 != UInt8(ascii: "\n") }.split(separator: UInt8(ascii: "\n")).map {
            ItemCode(String(decoding: $0, as: UTF8.self))
        }
    }

    /// The words of a question.
    package static func words(_ text: String) -> [String] {
        text.lowercased().split(separator: " ").prefix(wordsMax).map(String.init)
    }
}
