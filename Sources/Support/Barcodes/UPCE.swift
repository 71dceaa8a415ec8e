/// UPC-E, the short form of a UPC-A that has a run of zeros, for small packages.
///
/// It has a number system (0 or 1), six digits and the UPC-A's check digit. The last of the six digits says where the
/// zeros were removed.
enum UPCE {
    /// Returns the UPC-A of a short code, from which a scanner may have dropped the check digit and the number system.
    static func expand(_ code: ASCII) -> GTIN? {
        guard (6...8).contains(code.count), code.isDigits else { return nil }
        let short = code.count == 6 ? [.digit(0)] + code : Array(code)
        guard short[0].digitValue <= 1 else { return nil }
        let zeros = { (count: Int) in ASCII(repeating: .digit(0), count: count) }
        let parts: [ASCII] =
            switch short[6].digitValue {
            case 0...2: [short[0...2], short[6...6], zeros(4), short[3...5]]
            case 3: [short[0...3], zeros(5), short[4...5]]
            case 4: [short[0...4], zeros(5), short[5...5]]
            default: [short[0...5], zeros(4), short[6...6]]
            }
        let gtin = GTIN(completing: ASCII(parts.joined()))
        return short.count < 8 || short.last == gtin.digits.last ? gtin : nil
    }

    /// Returns the short codes of eight digits that expand to this number.
    static func spellings(of gtin: GTIN) -> [String] {
        let long = Array(gtin.digits.suffix(12))
        let forms: [[ASCII]] = [
            [long[0...2], long[8...10], long[3...3]],
            [long[0...3], long[9...10], [.digit(3)]],
            [long[0...4], long[10...10], [.digit(4)]],
            [long[0...5], long[10...10]],
        ]
        return forms.map { ASCII($0.joined()) + long[11...] }.filter { expand($0) == gtin }
            .map(\.text)
    }
}
