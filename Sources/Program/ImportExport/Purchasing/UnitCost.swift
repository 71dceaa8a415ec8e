import CLIOutput
import Ledger
import Tabular

/// The cost of one piece, kilogram or other whole unit, which may have a fraction of a cent, as averages do.
struct UnitCost: Equatable {
    /// The number of decimal places that are kept beyond those of the currency.
    private static let extraPlaces = 4
    private static let scale: Int64 = 10_000

    /// The cost of `per` whole units.
    private(set) var cost: Money
    /// A power of ten, which is 1 unless the cost has a fraction of a minor unit.
    private(set) var per: Quantity

    private init(scaled amount: Int64, currency: String) {
        cost = Money(amount: amount, currency: currency)
        per = Self.scale
        while per > 1, cost.amount.isMultiple(of: 10) {
            cost.amount /= 10
            per /= 10
        }
    }

    /// Creates the average cost of a positive quantity.
    init(of quantity: Quantity, _ measure: Measure, costing total: Money) {
        self.init(
            scaled: total.amount.share(measure.one * Self.scale, of: quantity),
            currency: total.currency
        )
    }

    /// Parses a cost like a price, and rounds the digits that it can't keep half up.
    init(_ text: String, _ sign: DecimalSign, currency: String) throws(Rejection) {
        var (text, sign) = (text, sign)
        var extra: Int64 = 0
        if let number = try? NumberText(text, sign), !number.digits.hasPrefix("-") {
            let places = Money.decimals(
                of: currency.isEmpty ? CurrencyMark.currency(number.mark) ?? "" : currency
            )
            let parts = number.digits.split(separator: ".")
            if parts.count == 2, parts[1].count > places {
                let digits = (parts[1].dropFirst(places) + "0000").prefix(Self.extraPlaces + 1)
                extra = ((Int64(digits) ?? 0) + 5) / 10
                text = "\(number.mark)\(parts[0]).\(parts[1].prefix(places))0"
                sign = .point
            }
        }
        let price = try FieldText.price(text, sign, currency: currency)
        self.init(scaled: price.amount * Self.scale + extra, currency: price.currency)
    }

    /// Returns the cost of a quantity, rounded once.
    func total(of quantity: Quantity, _ measure: Measure) -> Money {
        Money(amount: cost.amount.share(quantity, of: per * measure.one), currency: cost.currency)
    }

    /// The cost without its currency, such as `2.10` or `2.1250`.
    var number: String {
        let whole = Money(amount: cost.amount / per, currency: cost.currency).number
        guard per > 1 else { return whole }
        let text =
            whole + (whole.contains(".") ? "" : ".") + "\(per + cost.amount % per)".dropFirst()
        // With three decimal places, the point could be taken for a thousands separator.
        return text.dropLast(3).hasSuffix(".") ? text + "0" : text
    }
}
