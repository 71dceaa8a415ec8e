import CSVText
import Foundation
import Ledger

/// Converts between a shop's decimal amounts and minor units.
package enum ShopAmount {
    /// Parses a number such as `12.50` or `-1.2e1`, and rounds a half away from zero.
    package static func minorUnits(_ text: String, currency: String) -> Int64? {
        // `Decimal` would also accept a number that other text follows.
        guard let rough = Double(text), abs(rough) <= Double(LedgerLimits.priceMax),
            text.allSatisfy("0123456789.+-eE".contains), var number = Decimal(string: text)
        else { return nil }
        number = Decimal(
            sign: .plus,
            exponent: MinorUnits.decimals(of: currency),
            significand: number
        )
        var rounded = Decimal()
        NSDecimalRound(&rounded, &number, 0, .plain)
        return Int64(rounded.description)
    }

    package static func text(_ amount: Int64, currency: String) -> String {
        MinorUnits.number(amount, currency: currency)
    }
}
