/// Converts amounts in a currency's minor units, such as cents, to the decimal numbers that people read.
package enum MinorUnits {
    /// Returns the number of decimals of a currency, according to ISO 4217 list one.
    package static func decimals(of currency: String) -> Int {
        switch currency {
        case "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI",
            "VND", "VUV", "XAF", "XOF", "XPF":
            0
        case "BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND": 3
        case "CLF", "UYW": 4
        default: 2
        }
    }

    /// Returns an amount as a decimal number, such as `2.50` for 250 cents.
    package static func number(_ amount: Int64, currency: String) -> String {
        let decimals = decimals(of: currency)
        guard decimals > 0 else { return "\(amount)" }
        var digits = String(amount.magnitude)
        while digits.count <= decimals { digits = "0" + digits }
        return "\(amount < 0 ? "-" : "")\(digits.dropLast(decimals)).\(digits.suffix(decimals))"
    }

    /// Returns a cost in ten-thousandths of a minor unit as a decimal number, such as `2.50` or `0.0149`.
    package static func number(exactCost cost: Int128, currency: String) -> String {
        let (whole, fraction) = cost.quotientAndRemainder(dividingBy: 10_000)
        var text = number(Int64(clamping: whole), currency: currency)
        guard fraction > 0 else { return text }
        text += (decimals(of: currency) > 0 ? "" : ".") + "\(10_000 + fraction)".dropFirst()
        while text.last == "0" { text.removeLast() }
        // With three decimal places, the point could be taken for a thousands separator.
        return text.dropLast(3).last == "." ? text + "0" : text
    }
}
