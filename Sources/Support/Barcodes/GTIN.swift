/// A Global Trade Item Number with a correct check digit: an EAN-8, UPC-A, EAN-13 or GTIN-14.
struct GTIN: Equatable {
    /// The 14 digits, with leading zeros.
    let digits: [UInt8]

    var text: String { digits[...].text }

    init?(_ code: ASCII) {
        guard [8, 12, 13, 14].contains(code.count), code.isDigits else { return nil }
        self.init(completing: code.dropLast())
        guard digits.last == code.last else { return nil }
    }

    /// Appends the check digit to at most 13 digits.
    init(completing payload: ASCII) {
        let padded = [UInt8](repeating: .digit(0), count: 13 - payload.count) + payload
        let sum = padded.enumerated().reduce(0) {
            $0 + $1.element.digitValue * ($1.offset.isMultiple(of: 2) ? 3 : 1)
        }
        digits = padded + [.digit((10 - sum % 10) % 10)]
    }

    /// Returns the numbers that a linear barcode or a typed ISBN can stand for, the most likely first.
    ///
    /// There can be several: eight digits may be a UPC-E or an EAN-8, and 14 may be a UPC-A with an add-on.
    static func readings(of code: ASCII) -> [GTIN] {
        [UPCE.expand(code), GTIN(code), withoutAddOn(code), ISBN.read(code)].compactMap { $0 }
    }

    /// Reads an EAN-13 or a UPC-A that is followed by the two or five digits of an issue number or a price.
    private static func withoutAddOn(_ code: ASCII) -> GTIN? {
        for length in [2, 5] where code.suffix(length).isDigits {
            var main = code.dropLast(length)
            if let last = main.last, " -+".utf8.contains(last) { main.removeLast() }
            if [12, 13].contains(main.count), let gtin = GTIN(main) { return gtin }
        }
        return nil
    }

    /// The ways in which a catalogue may have written this number, apart from leading zeros.
    var spellings: [String] { [text] + UPCE.spellings(of: self) + ISBN.spellings(of: self) }
}
