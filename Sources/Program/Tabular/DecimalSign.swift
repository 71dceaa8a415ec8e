/// A decimal separator.
///
/// The other of the two signs may be the thousands separator.
package enum DecimalSign: String, CaseIterable, Sendable {
    case point
    case comma

    package init?(_ byte: UInt8) {
        switch byte {
        case UInt8(ascii: "."): self = .point
        case UInt8(ascii: ","): self = .comma
        default: return nil
        }
    }

    package var byte: UInt8 { self == .point ? UInt8(ascii: ".") : UInt8(ascii: ",") }
    package var other: DecimalSign { self == .point ? .comma : .point }
}

/// What a number's text reveals about the file's decimal separator.
package enum NumberShape: Equatable {
    /// The number has no separator, so it reveals nothing.
    case plain
    case decimal(DecimalSign)
    /// The number is ambiguous, with one separator and three digits after it: `12.900` is 12,900 in Brazil and 12.9 in
    /// Ireland.
    case open(DecimalSign)

    package init(_ text: String) {
        var signs: [DecimalSign] = []
        var digits = 0
        var leading = 0
        var beginsWithZero = false
        for byte in text.utf8 {
            if let sign = DecimalSign(byte) {
                if signs.isEmpty { leading = digits }
                signs.append(sign)
                digits = 0
            } else if UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte {
                if signs.isEmpty, digits == 0 { beginsWithZero = byte == UInt8(ascii: "0") }
                digits += 1
            } else if byte | 0x20 == UInt8(ascii: "e"), digits > 0 {
                // A number with an exponent has no thousands separators.
                self = signs.last.map(NumberShape.decimal) ?? .plain
                return
            }
        }
        guard let last = signs.last else {
            self = .plain
            return
        }
        if signs.contains(last.other) {
            self = .decimal(last)
        } else if signs.count > 1 {
            self = .decimal(last.other)
        } else if digits != 3 || !(1...3 ~= leading) || beginsWithZero {
            self = .decimal(last)
        } else {
            self = .open(last)
        }
    }
}
