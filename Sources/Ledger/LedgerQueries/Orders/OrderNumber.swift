import Ledger

/// The ways in which people spell an order's number: `w1042`, `W-1042`, `#1042` and `1042` all mean `W1042`.
package enum OrderNumber {
    /// Returns the text without surrounding spaces, and without those in `W 1042` or `# 1042`.
    package static func trimmed(_ text: String) -> String {
        let words = text.split(whereSeparator: \.isWhitespace)
        let hasPrefix = words.count == 2 && ["W", "w", "#"].contains(words[0])
        return words.joined(separator: hasPrefix ? "" : " ")
    }

    /// Returns the other numbers that somebody who typed this one may mean.
    static func alternatives(to number: Reference) -> [Reference] {
        let bare = String(number.text.trimmingPrefix("#"))
        let upper = bare.uppercased()
        var texts: Set = [bare, upper, bare.lowercased()]
        if bare.allSatisfy(\.isNumber) { texts.insert("#" + bare) }
        // After a restore, the ledger's own numbers end in a hyphen and a code.
        let rest = upper.trimmingPrefix("W").trimmingPrefix("-")
        let digits = rest.prefix { $0 != "-" }
        if !digits.isEmpty, digits.allSatisfy(\.isNumber) { texts.insert("W" + rest) }
        return texts.subtracting([number.text]).sorted().compactMap { Reference($0) }
    }
}
