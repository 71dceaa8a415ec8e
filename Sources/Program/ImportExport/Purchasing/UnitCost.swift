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
    /// Whether the text from which the cost was parsed had more decimal places than are kept.
    private(set) var isRounded = false

    /// The cost in ten-thousandths of a minor unit.
    var scaled: Int64 { cost.amount * (Self.scale / per) }

    /// Creates a cost from ten-thousandths of a minor unit.
    init(scaled amount: Int64, currency: String) {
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

    /// Creates the cost of a supplier's pack, or returns nil if it is unknown.
    init?(ofPack item: SupplierItem, currency: String) {
        guard let exact = item.exactPackCost, exact > 0 else { return nil }
        self.init(scaled: Int64(clamping: exact), currency: currency)
    }

    /// Parses a cost like a price, and rounds the digits that it can't keep half up.
    init(_ text: String, _ sign: DecimalSign, currency: String) throws(Rejection) {
        var (text, sign) = (text, sign)
        var extra: Int64 = 0
        var dropped: Substring = ""
        if let number = try? NumberText(text, sign), !number.digits.hasPrefix("-") {
            let places = Money.decimals(
                of: currency.isEmpty ? CurrencyMark.currency(number.mark) ?? "" : currency
            )
            let parts = number.digits.split(separator: ".")
            if parts.count == 2, parts[1].count > places {
                let digits = (parts[1].dropFirst(places) + "0000").prefix(Self.extraPlaces + 1)
                dropped = parts[1].dropFirst(places + Self.extraPlaces)
                extra = ((Int64(digits) ?? 0) + 5) / 10
                text = "\(number.mark)\(parts[0]).\(parts[1].prefix(places))0"
                sign = .point
            }
        }
        let price = try FieldText.price(text, sign, currency: currency)
        self.init(scaled: price.amount * Self.scale + extra, currency: price.currency)
        isRounded = dropped.contains { $0 != "0" }
    }

    /// Returns the cost of a quantity, rounded once.
    func total(of quantity: Quantity, _ measure: Measure) -> Money {
        Money(amount: cost.amount.share(quantity, of: per * measure.one), currency: cost.currency)
    }

    /// Returns whether ``total(of:_:)`` needs no rounding.
    func hasExactTotal(of quantity: Quantity, _ measure: Measure) -> Bool {
        (Int128(cost.amount) * Int128(quantity)).isMultiple(of: Int128(per * measure.one))
    }

    /// The cost without its currency, such as `2.10` or `2.1250`.
    var number: String { Money.number(exactCost: Int128(scaled), currency: cost.currency) }
}
