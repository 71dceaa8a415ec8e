/// What stands before a number's decimals; the other one of the two may stand between thousands.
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

/// What the signs in a number's text say about which of them is the decimal one.
package enum NumberShape: Equatable {
    /// No signs, or none that say anything.
    case plain
    case decimal(DecimalSign)
    /// One sign with three digits behind it: `12.900` is one thing in Brazil and another in Ireland.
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
                // An exponent has no thousands.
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
