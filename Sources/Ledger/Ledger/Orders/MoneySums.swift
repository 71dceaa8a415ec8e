/// Running totals of money, one for each currency in the order of its first appearance.
///
/// The totals have 128 bits, because the largest quantity times the largest price exceeds 64.
struct MoneySums {
    private var sums: [(currency: String, amount: Int128)] = []

    var currencies: [String] { sums.map { $0.currency } }

    /// The totals, each limited to the range from 0 to the largest amount that ``Money`` can hold.
    var amounts: [Money] {
        sums.map { Money(amount: Int64(clamping: max(0, $0.amount)), currency: $0.currency) }
    }

    subscript(currency: String) -> Int128 { sums.first { $0.currency == currency }?.amount ?? 0 }

    mutating func add(_ money: Money, times count: Quantity = 1) {
        add(Int128(money.amount) * Int128(count), in: money.currency)
    }

    mutating func add(_ amount: Int128, in currency: String) {
        if let index = sums.firstIndex(where: { $0.currency == currency }) {
            // Only a corrupt record has amounts that could overflow, and it must not crash its reader.
            sums[index].amount &+= amount
        } else {
            sums.append((currency, amount))
        }
    }
}
