import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

/// A shop that also sells ham by weight, with scales that print weights after 20 and prices after 21.
extension Shop {
    static let ham = SKU(unchecked: "HAM")

    /// Returns a shop with 8.5 kg of ham at 24.90 a kilo, whose scale code is 42 and whose tolerance is 10 %.
    static func deli() -> Shop {
        var shop = withCheckedReturns()
        shop.add(ham, price: 2_490, stock: 8_500) {
            ($0.unit, $0.decimals, $0.tolerance, $0.scaleCode) = ("kg", 3, 10, "0042")
            $0.barcodes = ["4006381333931"]
        }
        shop.describe { $0.scaleLabels = "20IIIIIWWWWWC 21IIIIIPPPPPC" }
        return shop
    }

    /// Sends the agent its store's catalogue entry, as `more` customizes it.
    mutating func describe(_ more: (inout Location) -> Void) {
        let key = cluster.state.locationKey(Self.location)
        guard var store = key.flatMap({ cluster.state.location($0) }) else {
            fatalError("no store")
        }
        more(&store)
        handle([.described(store)])
    }

    /// Creates an item that `more` customizes, and lets the agent learn of it.
    mutating func add(
        _ sku: SKU,
        price: Int64 = 100,
        stock: Quantity = 0,
        _ more: (inout UpsertItem) -> Void
    ) {
        var item = UpsertItem(sku: sku, title: sku.text, price: price, currency: "EUR")
        more(&item)
        #expect(!cluster.apply(.upsertItem(item)).isRefusal)
        if stock > 0 { cluster.apply(.receive(Receive(lines: [Self.line(stock, sku)]))) }
        settle()
    }

    /// Submits a request with a payment and the totals that a scale printed.
    @discardableResult
    mutating func weigh(
        _ command: Command,
        paying amount: Int64? = nil,
        totals: [Int: Int64] = [:]
    ) -> TillAnswer? {
        submit(command) {
            $0.totals = totals
            $0.payment = amount.map { .paying($0) }
        }
    }

    /// Checks that the ledger has booked every fact without a conflict, and agrees about the ham and the money.
    mutating func expectHam(_ grams: Quantity, sourceLocation: SourceLocation = #_sourceLocation) {
        #expect(level(Self.ham).onHand == grams, sourceLocation: sourceLocation)
        #expect(stock(Self.ham).onHand == grams, sourceLocation: sourceLocation)
        #expect(cluster.conflicts == [], sourceLocation: sourceLocation)
        #expect(core.counts.quarantined == 0, sourceLocation: sourceLocation)
        expectAgreement(sourceLocation: sourceLocation)
        expectTakingsMatchJournal(sourceLocation: sourceLocation)
    }
}
