package import Ledger

/// The text handling for item search, which all implementations of `AgentRows` share.
package enum AgentSearch {
    /// The result of searching one range of items.
    package struct Found: Equatable, Sendable {
        package var items: [Item]
        /// The SKU after which the search continues, or nil if it has enough matches or has reached the end.
        package var last: String?

        package init(items: [Item], last: String?) {
            self.items = items
            self.last = last
        }
    }

    /// The maximum number of words of a query that are matched.
    package static let wordsMax = 8

    /// The maximum number of variants that a search lists for one product.
    package static let variantsMax = 100

    /// Returns the lower-case words by which an item is found: its title, its product's title and its options.
    ///
    /// A renamed item is also found by each of its SKUs, of which only the first names its row.
    package static func text(_ item: Item) -> String {
        let skus = item.aliases.isEmpty ? [] : item.skus.map(\.text)
        return ([item.title, item.productTitle] + item.options.map(\.value) + skus)
            .filter { !$0.isEmpty }.joined(separator: " ").lowercased()
    }

    /// Returns the code under which a product's variants are indexed, whose space no barcode has.
    package static func code(ofProduct product: String) -> ItemCode {
        ItemCode("product \(product)")
    }

    /// Returns an item's ``text(_:)`` on the first line, and its codes on the following lines.
    package static func label(_ item: Item) -> String {
        let codes = item.lookupCodes + (item.product.isEmpty ? [] : [code(ofProduct: item.product)])
        return text(item) + codes.map { "\n\($0.text)\n" }.joined()
    }

    package static func codes(in label: String) -> [ItemCode] {
        label.utf8.drop { $0 != UInt8(ascii: "\n") }.split(separator: UInt8(ascii: "\n")).map {
            ItemCode(String(decoding: $0, as: UTF8.self))
        }
    }

    /// Splits a query into lower-case words without accents.
    package static func words(_ text: String) -> [String] {
        withoutAccents(text.lowercased()).split(separator: " ").prefix(wordsMax).map(String.init)
    }

    package static func withoutAccents(_ text: String) -> String {
        String(text.map { letter in spellings(of: letter).first ?? letter })
    }

    /// Returns a lower-case letter without an accent, and then with each accent that a search ignores.
    package static func spellings(of letter: Character) -> String {
        accented.first { $0.contains(letter) } ?? String(letter)
    }

    private static let accented = [
        "aáàâãäå", "cç", "eéèêë", "iíìîï", "nñ", "oóòôõö", "uúùûü", "yýÿ",
    ]
}
