import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

/// Paid sales, returns and orders at a shop whose ledger checks returns.
extension Shop {
    static let depot = LocationID(unchecked: "depot")
    static let day = "261225"

    static func withCheckedReturns(_ settings: AgentSettings = .withWatermarks) -> Shop {
        var shop = Shop(settings: settings, isOpen: false)
        shop.cluster.featureVersion = .newest
        shop.reconnect()
        return shop
    }

    /// Sells tea at 2.50 for cash.
    mutating func sellPaid(_ quantity: Quantity, discount: Int64 = 0) throws -> SaleID {
        let answer = submit(.sell(Sell(lines: [Self.line(quantity)]))) {
            $0.payment = .paying(250 * quantity - discount, discount: discount)
        }
        return try #require(answer.receipt?.sale)
    }

    static func goods(_ origin: ReturnGoods.Origin, _ quantity: Quantity) -> ReturnGoods {
        ReturnGoods(
            origin: origin,
            lines: [ReturnLine(sku: tea, soldAt: location, quantity: quantity)]
        )
    }

    mutating func refundRequest(
        _ origin: ReturnGoods.Origin,
        _ quantity: Quantity,
        _ amount: Int64
    ) -> TillRequest {
        var request = TillRequest(id: mint(), command: .returnGoods(Self.goods(origin, quantity)))
        request.payment = .paying(amount)
        return request
    }

    @discardableResult
    mutating func refund(
        _ origin: ReturnGoods.Origin,
        _ quantity: Quantity,
        _ amount: Int64
    ) -> TillAnswer? {
        submit(refundRequest(origin, quantity, amount))
    }

    @discardableResult
    mutating func submit(_ request: TillRequest) -> TillAnswer? {
        submit(request.command) { $0 = request }
    }

    /// Confirms a web order, and lets the agent learn of it.
    mutating func order(_ lines: [StockLine], recipient: Recipient? = nil) -> ReservationID {
        let id = ReservationID(unchecked: "order-\(mint())")
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "web"))
        cluster.apply(
            .reserve(Reserve(reservation: id, owner: owner, lines: lines, ttl: LedgerLimits.ttlMax))
        )
        let number = Reference(unchecked: "W-\(mint())")
        let outcome = cluster.apply(
            .confirm(Confirm(reservation: id, order: number, recipient: recipient))
        )
        #expect(!outcome.isRefusal)
        settle()
        return id
    }

    mutating func takings() -> Takings {
        AgentScan.whole(from: Takings()) { core.addTakings(of: Self.day, &$0) }
    }

    mutating func expectTakingsMatchJournal(sourceLocation: SourceLocation = #_sourceLocation) {
        #expect(
            takings().amounts == cluster.takings(at: Self.location),
            sourceLocation: sourceLocation
        )
    }
}

extension Payment {
    /// A till's payment in cash, of which `credit` is instead set against the other half of an exchange.
    static func paying(_ amount: Int64, discount: Int64 = 0, credit: Int64 = 0) -> Payment {
        let tenders = [
            Part(label: ExchangedGoods.tender, amount: credit),
            Part(label: cash, amount: amount - credit),
        ]
        return Payment(
            receipt: Reference(unchecked: Shop.day),
            currency: "EUR",
            tenders: tenders.filter { $0.amount > 0 },
            discounts: discount > 0
                ? [Part(label: Reference(unchecked: "staff"), amount: discount)] : []
        )
    }
}

extension Takings {
    /// The amounts by keys such as `taken CASH` and `refunded CASH`.
    var amounts: [String: Int64] {
        let all =
            taken.map { ("taken \($0.label)", $0.amount) }
            + refunded.map { ("refunded \($0.label)", $0.amount) }
        return Dictionary(uniqueKeysWithValues: all)
    }
}

extension InMemoryCluster {
    /// Sums the payments on a store's receipts from the journal alone, with the keys of `Takings.amounts`.
    func takings(at location: LocationID) -> [String: Int64] {
        var sums: [String: Int64] = [:]
        for row in state.journal {
            var payment = row.refund?.payment
            if case .fact(let trace, actor: _, outcome: _) = row.cause { payment = trace.payment }
            guard let payment, payment.receipt.text.hasPrefix("\(location)-") else { continue }
            let isRefund = row.movements.contains { $0.onHand > 0 }
            for part in payment.tenders {
                sums["\(isRefund ? "refunded" : "taken") \(part.label)", default: 0] += part.amount
            }
        }
        return sums
    }
}
