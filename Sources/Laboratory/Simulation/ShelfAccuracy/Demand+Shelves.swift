import Ledger

extension Demand {
    private static let weeksInStock: Quantity = 2

    /// The number of whole days since the Unix epoch.
    var day: Int64 { time / 86_400 }

    /// Returns what each of several equal stores sells of each item in two average weeks, rounded up.
    static func thinShelves(for demands: [Demand], stores: Int) -> [SKU: Quantity] {
        let days = demands.map(\.day)
        let weeks = ((days.max() ?? 0) - (days.min() ?? 0)) / 7 + 1
        let storeWeeks = weeks * Quantity(stores)
        return Dictionary(demands.map { ($0.sku, $0.quantity) }, uniquingKeysWith: +)
            .mapValues { (weeksInStock * $0 + storeWeeks - 1) / storeWeeks }
    }
}
