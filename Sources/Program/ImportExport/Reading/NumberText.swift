import CLIOutput
import Foundation
import Ledger
import Tabular

/// A number parsed from the way that people and spreadsheets write it, with separators and a currency sign.
struct NumberText: Equatable {
    /// The reason why a text is not a valid number.
    enum ParseError: Error, Equatable, CustomStringConvertible {
        case notANumber
        /// The text uses the other decimal separator, such as `12,90` in a file with decimal points.
        case otherSign(DecimalSign)
        /// A spreadsheet wrote the number with an exponent, and lost digits.
        case rounded

        var description: String {
            switch self {
            case .notANumber: "is not a number"
            case .otherSign(let sign):
                "is not a number with a decimal \(sign); use --decimal \(sign.other) if that is this file's separator"
            case .rounded:
                "was rounded by a spreadsheet: format the column as a number, not as scientific, "
                    + "and save the file again"
            }
        }
    }

    /// The number in plain form, with a decimal point and no other separators, such as `-1234.56`.
    var digits: String
    /// The currency sign or code that was written beside the number, or empty.
    var mark = ""

    /// Parses a text such as `R$ 1.234,56`, with `sign` as the decimal separator.
    ///
    /// A number with an exponent is refused unless its digits cover at least `decimals` decimal places.
    init(_ text: String, _ sign: DecimalSign, decimals: Int = 0) throws(ParseError) {
        if sign == .point, Self.isPlain(text) {
            digits = text
            return
        }
        var letters = text.unicodeScalars.map(Self.halfWidth)[...]
        var isNegative = false
        mark = Self.takeMark(&letters, fromEnd: false)
        if let first = letters.first, first == "-" || first == "\u{2212}" {
            isNegative = true
            letters.removeFirst()
        } else if letters.first == "+" {
            letters.removeFirst()
        }
        if mark.isEmpty { mark = Self.takeMark(&letters, fromEnd: false) }
        if mark.isEmpty { mark = Self.takeMark(&letters, fromEnd: true) }
        let parts = letters.split(
            maxSplits: 1,
            omittingEmptySubsequences: false
        ) { $0 == "e" || $0 == "E" }
        guard let mantissa = parts.first else { throw .notANumber }
        var (whole, fraction) = try Self.parts(mantissa, sign)
        if parts.count > 1 {
            guard let exponent = Int(String(String.UnicodeScalarView(parts[1]))),
                -20...20 ~= exponent
            else { throw .notANumber }
            guard fraction.count - exponent >= decimals else { throw .rounded }
            if exponent >= 0 {
                whole += fraction.prefix(exponent)
                fraction = String(fraction.dropFirst(exponent))
            } else {
                let all = String(repeating: "0", count: -exponent) + whole
                fraction = all.suffix(-exponent) + fraction
                whole = String(all.dropLast(-exponent))
            }
            whole = String(whole.drop { $0 == "0" })
        }
        digits =
            (isNegative ? "-" : "") + (whole.isEmpty ? "0" : whole)
            + (fraction.isEmpty ? "" : "." + fraction)
    }

    /// Returns whether a text is the number 0, with either decimal separator and any currency sign.
    static func isZero(_ text: String) -> Bool {
        // Most amounts begin with another digit, and need no parsing.
        guard let first = text.utf8.first, !(UInt8(ascii: "1")...UInt8(ascii: "9") ~= first) else {
            return false
        }
        let number = (try? NumberText(text, .point)) ?? (try? NumberText(text, .comma))
        return number?.quantity == 0
    }

    var hasFraction: Bool {
        digits.utf8.drop { $0 != UInt8(ascii: ".") }.dropFirst().contains {
            $0 != UInt8(ascii: "0")
        }
    }

    /// The value as a whole number, or nil if it has a fraction or is out of range.
    var quantity: Int64? { hasFraction ? nil : Int64(digits.prefix { $0 != "." }) }

    /// Converts a full-width digit or sign, as typed in Chinese or Japanese text, to ASCII.
    private static func halfWidth(_ letter: Unicode.Scalar) -> Unicode.Scalar {
        guard 0xFF01...0xFF5E ~= letter.value else { return letter }
        return Unicode.Scalar(letter.value - 0xFEE0) ?? letter
    }

    private static func isPlain(_ text: String) -> Bool {
        var hasPoint = false
        var digits = 0
        for byte in text.utf8.first == UInt8(ascii: "-") ? text.utf8.dropFirst() : text.utf8[...] {
            if UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte {
                digits += 1
            } else if byte == UInt8(ascii: "."), !hasPoint, digits > 0 {
                (hasPoint, digits) = (true, 0)
            } else {
                return false
            }
        }
        return digits > 0
    }

    /// Splits a number at its decimal separator, and removes the thousands separators.
    private static func parts(
        _ letters: ArraySlice<Unicode.Scalar>,
        _ sign: DecimalSign
    ) throws(ParseError) -> (whole: String, fraction: String) {
        let point = Unicode.Scalar(sign.byte)
        let group = Unicode.Scalar(sign.other.byte)
        let halves = letters.split(maxSplits: 1, omittingEmptySubsequences: false) { $0 == point }
        guard let head = halves.first, !letters.isEmpty else { throw .notANumber }
        let groups = head.split(omittingEmptySubsequences: false) {
            $0 == group || $0 == "'" || $0 == "\u{2019}" || isSpace($0)
        }
        let fraction = halves.count > 1 ? halves[1] : []
        guard groups.allSatisfy({ $0.allSatisfy(isDigit) }), fraction.allSatisfy(isDigit),
            halves.count == 1 || !(head.isEmpty && fraction.isEmpty)
        else {
            // A thousands separator after the decimal separator means that the two are swapped.
            let isNumber =
                NumberShape(text(letters)) == .decimal(sign.other)
                && letters.allSatisfy { isDigit($0) || $0 == point || $0 == group }
            let parseError: ParseError = isNumber ? .otherSign(sign) : .notANumber
            throw parseError
        }
        guard
            groups.count == 1
                || (groups.dropFirst().allSatisfy { $0.count == 3 })
                    && 1...3 ~= groups[0].count && groups[0].first != "0"
        else { throw .otherSign(sign) }
        return (groups.map { text($0) }.joined(), text(fraction))
    }

    private static func text(_ letters: ArraySlice<Unicode.Scalar>) -> String {
        String(String.UnicodeScalarView(letters))
    }

    private static func isDigit(_ letter: Unicode.Scalar) -> Bool { "0"..."9" ~= letter }

    /// Returns whether a character is whitespace, including the narrow and no-break spaces.
    private static func isSpace(_ letter: Unicode.Scalar) -> Bool {
        letter.properties.isWhitespace
    }

    /// Removes a currency sign or code, with the spaces beside it, from one end of `letters`, and returns it.
    private static func takeMark(
        _ letters: inout ArraySlice<Unicode.Scalar>,
        fromEnd: Bool
    ) -> String {
        func isOfMark(_ letter: Unicode.Scalar) -> Bool {
            letter.properties.generalCategory == .currencySymbol || "A"..."Z" ~= letter
        }
        let rest =
            fromEnd
            ? letters.reversed().prefix { isOfMark($0) || isSpace($0) }.count
            : letters.prefix { isOfMark($0) || isSpace($0) }.count
        let taken = fromEnd ? letters.suffix(rest) : letters.prefix(rest)
        let mark = text(taken.filter { !isSpace($0) }[...])
        guard CurrencyMark.isKnown(mark) || mark.isEmpty else { return "" }
        if fromEnd { letters.removeLast(rest) } else { letters.removeFirst(rest) }
        return mark
    }
}

/// Maps the currency signs that appear beside numbers to ISO 4217 codes.
enum CurrencyMark {
    private static let signs = [
        "R$": "BRL", "€": "EUR", "£": "GBP", "US$": "USD", "¥": "JPY", "₹": "INR", "MT": "MZN",
        "KZ": "AOA",
    ]

    /// The currencies that are written with a plain `$`: dollars and pesos.
    private static let dollars: Set = [
        "USD", "CAD", "AUD", "NZD", "SGD", "HKD", "MXN", "ARS", "CLP", "COP", "UYU", "NAD",
    ]

    static func fits(_ mark: String, _ currency: String) -> Bool {
        mark == "$" ? dollars.contains(currency) : self.currency(mark) == currency
    }

    static func isKnown(_ mark: String) -> Bool {
        mark == "$" || signs[mark] != nil || Money.isCurrency(mark)
    }

    /// Returns the sign or code with which a column's name ends, as in `Cost (€)` or `Price USD`, or nil.
    static func ending(_ name: String) -> String? {
        let word = name.split { !$0.isLetter && !$0.isCurrencySymbol }.last.map(String.init) ?? ""
        // Any three capitals have the form of a code, but `VAT` and `PVP` are none.
        guard word.contains(where: \.isCurrencySymbol) else {
            let isCode = Money.isCurrency(word) && Locale.commonISOCurrencyCodes.contains(word)
            return isCode ? word : nil
        }
        return [word, String(word.suffix(1))].first(where: isKnown)
    }

    /// Returns the ISO 4217 code for a sign or code, or nil if it is unknown or ambiguous, like `$`.
    static func currency(_ mark: String) -> String? {
        signs[mark] ?? (Money.isCurrency(mark) ? mark : nil)
    }
}

extension TableRow {
    /// Returns whether a cell states a cost or a price; other systems write 0 where nobody has entered one.
    func hasAmount(_ index: Int) -> Bool { !isEmpty(index) && !NumberText.isZero(trimmed(index)) }
}
