import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import Ledger

/// A cost as the user typed it, which may have four more decimal places than its currency.
struct TypedCost: Equatable {
    private static let extraPlaces = 4

    /// The cost of `per` units, in minor units.
    let amount: Int64
    /// A power of ten, which is 1 unless the cost has a fraction of a minor unit.
    let per: Int64

    /// Parses a decimal number such as `0.0149`; an error message starts with `name`.
    init(_ text: String, in currency: String, named name: String) throws {
        let text = TypedAmount.plain(text, in: currency)
        let places = Money.decimals(of: currency)
        let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        var extra = parts.count == 2 ? parts[1].dropFirst(places) : ""
        // Without decimal places of its own, a currency also loses the point.
        let rounded = text.dropLast(extra.count + (places == 0 && !extra.isEmpty ? 1 : 0))
        guard !text.hasPrefix("-") else { throw ValidationError("\(name) must not be negative") }
        guard extra.allSatisfy({ $0.isASCII && $0.isNumber }) else {
            throw ValidationError("\(name) \(Money.ParseError.notANumber)")
        }
        while extra.last == "0" { extra.removeLast() }
        guard extra.count <= Self.extraPlaces else {
            throw ValidationError(
                "\(name) can't have more than \(places + Self.extraPlaces) decimal places"
            )
        }
        let whole = try Arguments.money(String(rounded), currency, named: name).amount
        let per = extra.reduce(Int64(1)) { power, _ in power * 10 }
        guard whole <= (LedgerLimits.priceMax - (Int64(extra) ?? 0)) / per else {
            throw ValidationError("\(name) \(Money.ParseError.tooLarge)")
        }
        self.per = per
        amount = whole * per + (Int64(extra) ?? 0)
    }

    /// The cost in ten-thousandths of a minor unit.
    var exact: Int128 { Int128(amount) * Int128(SupplierItem.fractionsPerMinorUnit / per) }

    /// Returns the cost of a quantity in minor units, rounded once, if this is the cost of one whole unit.
    func total(of quantity: Quantity, _ measure: Measure) -> Int64 {
        amount.share(quantity, of: per * measure.one, rounding: .nearest)
    }
}
