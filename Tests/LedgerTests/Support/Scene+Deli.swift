import Ledger
import Testing

extension SKU {
    /// An item that costs €24.90 a kilo, with a tolerance of 10%.
    static let ham = SKU(unchecked: "ham")
}

extension Measure {
    static let kilos = Measure(unit: "kg", decimals: 3)
}

extension Command {
    /// Returns an edit of the ham that replaces only `fields`, or all fields if there are none.
    static func ham(
        _ fields: UpsertItem.Fields = [],
        as sku: SKU = .ham,
        _ change: (inout Item) -> Void = { _ in }
    ) -> Command {
        var edit = UpsertItem(sku: sku, title: "Ham", price: 2_490, currency: "EUR", fields: fields)
        edit.measure = .kilos
        edit.tolerance = 10
        change(&edit.values)
        return edit.command
    }
}

extension Fact {
    /// Returns a fact about ham that was paid with exactly `total`.
    static func weighed(_ command: Command, total: Int64, receipt: String = "north-1") -> Fact {
        var fact = Fact(
            command: command,
            prices: [.euros(cents: 2_490)],
            payment: .cash(total, receipt: receipt)
        )
        fact.handlesMeasured = true
        fact.totals = [total]
        return fact
    }
}

extension Scene {
    /// Returns the shop with 2 kg of ham in the north, whose requests may move measured items.
    static func deli() -> Scene {
        var scene = Scene.shop()
        scene.handlesMeasured = true
        scene.run(.ham(), .receive(.line(2_000, .ham)))
        return scene
    }
}
