import Foundation
package import Ledger

extension Reference {
    /// Returns a document's number without accents and with hyphens for spaces, so `NF 881` is `NF-881` everywhere.
    package static func documentText(_ text: String) -> String {
        guard !text.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else { return text }
        return text.replacing(/[º°ª]/) { $0.output == "ª" ? "a" : "o" }
            .folding(options: [.diacriticInsensitive, .widthInsensitive], locale: nil)
            .split(whereSeparator: \.isWhitespace).joined(separator: "-")
    }
}
