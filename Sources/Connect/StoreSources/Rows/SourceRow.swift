import CLIOutput
import Foundation
import Ledger

/// The reason why a row makes no sense.
struct BadRow: Error, Equatable {
    let reason: String

    init(_ reason: String) { self.reason = reason }
}

/// The mapped columns of a source's row, without NULL values, empty values and the blanks that pad CHAR columns.
struct SourceRow: Equatable, Sendable {
    let values: [String: String]

    /// The largest quantity, chosen so that the difference of two balances still fits into a fact.
    static let quantityMax = LedgerLimits.quantityMax / 2

    init(_ values: [String: String]) {
        self.values = values.compactMapValues { text in
            let isPadded = text.utf8.first == 0x20 || text.utf8.last == 0x20
            let trimmed = isPadded ? text.trimmingCharacters(in: .whitespaces) : text
            return trimmed.isEmpty ? nil : trimmed
        }
    }

    subscript(column: String?) -> String? { column.flatMap { values[$0] } }

    func text(_ column: String) throws(BadRow) -> String {
        guard let text = values[column] else { throw BadRow("\(column) is empty") }
        return text
    }

    func sku(_ column: String) throws(BadRow) -> SKU {
        guard let sku = SKU(try text(column)) else { throw BadRow("\(column) \(SKU.rule.words)") }
        return sku
    }

    /// Returns a number of the item's units, such as 0.350 kg, in its smallest steps.
    ///
    /// The noise of floating point is rounded away. A value that somebody meant, such as half a piece, is refused.
    func quantity(_ column: String, in measure: Measure) throws(BadRow) -> Quantity {
        let text = try text(column)
        guard let number = ScaledNumber(text, decimals: measure.decimals) else {
            throw BadRow("\(column) is not a number")
        }
        guard number.isExact || Self.isFloatingPoint(text, in: measure) else {
            throw BadRow(
                measure.decimals == 0
                    ? "\(column) is not a whole number of units"
                    : "\(column) has more than the item's \(measure.decimals) decimal places"
            )
        }
        guard abs(number.value) <= Self.quantityMax else {
            throw BadRow("\(column) is beyond \(measure.text(Self.quantityMax)) units")
        }
        return number.value
    }

    /// Whether a number is all but a whole step, or is a measure with more places than any scale gives, such as 1/3 kg.
    private static func isFloatingPoint(_ text: String, in measure: Measure) -> Bool {
        ScaledNumber(text, decimals: measure.decimals + 3)?.value.isMultiple(of: 1_000) == true
            || measure.isMeasured && ScaledNumber(text, decimals: 6)?.isExact == false
    }

    /// Whether a column has a value other than those with which databases say no, so that a date of deletion says yes.
    func isSet(_ column: String?) -> Bool {
        guard let text = self[column]?.lowercased() else { return false }
        return !["f", "false", "n", "no", "\0"].contains(text) && Double(text) != 0
    }

    /// Returns a price that is rounded to the currency's smallest unit, or nil if the row has none.
    func price(_ column: String?, in currency: String?) throws(BadRow) -> Money? {
        guard let column, let currency, let text = values[column] else { return nil }
        guard let number = ScaledNumber(text, decimals: Money.decimals(of: currency)),
            (0...LedgerLimits.priceMax).contains(number.value)
        else { throw BadRow("\(column) is not a price") }
        return Money(amount: number.value, currency: currency)
    }

    /// Returns a document's number, with `_` in place of the characters that a reference can't have.
    func reference(_ column: String?) -> Reference? {
        self[column].map { text in
            let bytes = text.utf8.prefix(64).map { (0x21...0x7E).contains($0) ? $0 : 0x5F }
            return Reference(unchecked: String(decoding: bytes, as: UTF8.self))
        }
    }
}

/// Returns a short hash of texts that is the same in every run, with which a change is noticed (FNV-1a).
func digest(_ texts: [String?]) -> String {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for text in texts {
        for byte in (text ?? "").utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
        // No UTF-8 text has this byte, so it separates the texts.
        hash = (hash ^ 0xFF) &* 0x100_0000_01B3
    }
    return String(hash, radix: 36)
}

/// Returns a number with leading zeros, so that the names of records sort in its order.
func padded(_ number: Int64) -> String {
    let digits = String(number)
    return String(repeating: "0", count: max(0, 19 - digits.utf8.count)) + digits
}
