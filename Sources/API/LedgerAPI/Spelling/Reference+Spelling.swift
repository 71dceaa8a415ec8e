import Foundation
package import Ledger

extension Reference {
    /// The signs in abbreviations such as `nº`, which folding leaves unchanged.
    private static let ordinals: [Character: Character] = ["º": "o", "°": "o", "ª": "a"]

    /// Returns a document's number without accents and with hyphens for spaces, so `NF 881` is `NF-881` everywhere.
    package static func documentText(_ text: String) -> String {
        guard !text.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else { return text }
        return String(text.map { ordinals[$0] ?? $0 })
            .folding(options: [.diacriticInsensitive, .widthInsensitive], locale: nil)
            .split(whereSeparator: \.isWhitespace).joined(separator: "-")
    }
}
