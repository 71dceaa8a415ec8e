/// Book numbers, which are EAN-13 codes that begin with 978 or 979, and had ten characters until 2007.
enum ISBN {
    private static let prefixOfShort = ASCII("978".utf8)

    /// Reads an ISBN of 10 or 13 characters, with any hyphens, spaces, the word "ISBN" and an add-on.
    static func read(_ code: ASCII) -> GTIN? {
        var rest = code
        if let word = ["isbn-13", "isbn-10", "isbn"].first(where: code.begins(withWord:)) {
            // "ISBN-10" is a label only if no digit follows.
            let isLabel = code.dropFirst(word.utf8.count).first?.isDigit != true
            rest = code.dropFirst(isLabel ? word.utf8.count : 4)
        }
        let plain = ASCII(rest.filter { !" -:".utf8.contains($0) })
        if [13, 15, 18].contains(plain.count), plain.isDigits, let gtin = GTIN(plain.prefix(13)) {
            return isBook(gtin) ? gtin : nil
        }
        let body = plain.prefix(9)
        guard plain.count == 10, body.isDigits,
            plain.suffix(1).text.uppercased() == shortCheck(of: body)
        else { return nil }
        return GTIN(completing: prefixOfShort + body)
    }

    /// Returns a book's number in both lengths, without hyphens and with hyphens in every possible place.
    ///
    /// The right places depend on a registry that changes, and trying all of them takes only a few dozen lookups.
    static func spellings(of gtin: GTIN) -> [String] {
        guard isBook(gtin) else { return [] }
        let (prefix, body) = (gtin.digits[1...3], gtin.digits[4...12])
        let check = gtin.digits[13...].text
        let hasShort = prefix == prefixOfShort
        var spellings = hasShort ? [body.text + shortCheck(of: body)] : []
        spellings.append("\(prefix.text)-\(body.text)\(check)")
        for group in 1...5 {
            for title in 1...(8 - group) {
                let parts = [
                    body.prefix(group), body.dropFirst(group).dropLast(title), body.suffix(title),
                ]
                let middle = parts.map(\.text).joined(separator: "-")
                spellings.append("\(prefix.text)-\(middle)-\(check)")
                if hasShort { spellings.append("\(middle)-\(shortCheck(of: body))") }
            }
        }
        return spellings
    }

    private static func isBook(_ gtin: GTIN) -> Bool {
        ["0978", "0979"].contains(gtin.digits[...3].text)
    }

    /// Returns the check character of an ISBN-10, given its first nine digits.
    private static func shortCheck(of body: ASCII) -> String {
        let remainder = zip(body, 1...).reduce(0) { $0 + $1.0.digitValue * $1.1 } % 11
        return remainder == 10 ? "X" : "\(remainder)"
    }
}
