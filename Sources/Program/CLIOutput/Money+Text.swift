import CSVText
package import JSON
package import Ledger

/// Parsing and output of prices and other amounts; an empty currency means that there is no price.
extension Money {
    /// The reason why a text is not a valid price.
    package enum ParseError: Error, Equatable, CustomStringConvertible {
        case notANumber
        case tooManyDecimals(currency: String, decimals: Int)
        case tooLarge
        case notACurrency

        /// An English phrase that follows the offending text in an error message.
        package var description: String {
            switch self {
            case .notANumber: "is not a decimal number such as 2.50"
            case .tooManyDecimals(let currency, let decimals):
                "has more decimals than \(currency) allows (\(decimals))"
            case .tooLarge: "is too large"
            case .notACurrency: "is not a currency code: use three capital letters, such as EUR"
            }
        }
    }

    /// Parses a decimal number such as `2.50` or `-2` exactly, without floating point.
    package init(_ text: String, currency: String) throws(ParseError) {
        guard Self.isCurrency(currency) else { throw .notACurrency }
        let decimals = MinorUnits.decimals(of: currency)
        let bytes = text.utf8
        var digits = 0
        var pointAt: Int?
        var amount: Int64 = 0
        for byte in bytes.first == UInt8(ascii: "-") ? bytes.dropFirst() : bytes[...] {
            switch byte {
            case UInt8(ascii: "0")...UInt8(ascii: "9"):
                digits += 1
                if let pointAt, digits - pointAt > decimals {
                    // Allow trailing zeros beyond the currency's smallest unit.
                    guard byte == UInt8(ascii: "0") else {
                        throw .tooManyDecimals(currency: currency, decimals: decimals)
                    }
                    continue
                }
                amount = amount * 10 + Int64(byte - UInt8(ascii: "0"))
                guard amount <= LedgerLimits.priceMax else { throw .tooLarge }
            case UInt8(ascii: ".") where pointAt == nil && digits > 0: pointAt = digits
            default: throw .notANumber
            }
        }
        guard digits > 0, pointAt != digits else { throw .notANumber }
        let given = min(pointAt.map { digits - $0 } ?? 0, decimals)
        for _ in given..<decimals { amount *= 10 }
        guard amount <= LedgerLimits.priceMax else { throw .tooLarge }
        self.init(amount: bytes.first == UInt8(ascii: "-") ? -amount : amount, currency: currency)
    }

    /// The price with its currency, such as `2.50 GBP`, or empty if there is no price.
    package var text: String {
        currency.isEmpty ? "" : "\(MinorUnits.number(amount, currency: currency)) \(currency)"
    }

    /// Returns the price of one unit, such as `2.50 GBP` for pieces or `24.90 EUR/kg`.
    func text(per measure: Measure) -> String {
        measure.isMeasured && !currency.isEmpty ? "\(text)/\(measure.unit)" : text
    }

    /// The price without its currency, such as `2.50`, or empty if there is no price.
    package var number: String { String(text.prefix { $0 != " " }) }

    /// Returns a cost in ten-thousandths of a minor unit as a decimal number, such as `0.0149`.
    package static func number(exactCost cost: Int128, currency: String) -> String {
        currency.isEmpty ? "" : MinorUnits.number(exactCost: cost, currency: currency)
    }

    /// The amount as `{"amount":250,"currency":"GBP"}`, in minor units.
    package var json: JSONValue { ["amount": .integer(amount), "currency": .string(currency)] }

    package static func isCurrency(_ text: String) -> Bool {
        text.utf8.count == 3
            && text.utf8.allSatisfy { UInt8(ascii: "A")...UInt8(ascii: "Z") ~= $0 }
    }

    /// Returns the number of decimals of a currency, according to ISO 4217 list one.
    package static func decimals(of currency: String) -> Int {
        MinorUnits.decimals(of: currency)
    }
}

extension [Money] {
    package var text: String { map(\.text).joined(separator: " + ") }
}
