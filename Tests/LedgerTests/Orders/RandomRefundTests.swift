import Ledger
import TestSupport
import Testing

/// Plays random orders, sales and returns at two connected tills, and keeps its own account of the money.
private struct TradingDay {
    /// What the test itself has seen change hands for one sale or order.
    struct Account {
        let origin: ReturnGoods.Origin
        let location: LocationID
        var prices: [SKU: Int64] = [:]
        var isPrepaid = false
        var paid: Int64 = 0
        var refunded: Int64 = 0
        /// Whether every unit left against payment, and every return was refunded as the ledger suggested.
        var isRegular = true
    }

    var scene = Scene.shop()
    var accounts: [Account] = []
    var refusals: Set<Refusal.Reason> = []
    private var random: SplitMix
    private var chains: [LocationID: Chain] = [.north: Chain(), .south: Chain(location: .south)]
    private var lastNumber = 0

    init(seed: UInt64) {
        random = SplitMix(seed: seed)
        scene.run(.register(.otherTill, at: .south))
        for location in [LocationID.north, .south] {
            scene.run(.receive(.line(10_000, at: location), .line(10_000, .pear, at: location)))
        }
    }

    mutating func step() throws {
        switch number(0...9) {
        case 0:
            scene.run(
                random.once(in: 2)
                    ? .price(number(1...999)) : .offer(number(1...999), of: .pear, at: store())
            )
        case 1: sell()
        case 2: try order()
        case 3, 4: try handOver()
        default: try takeBack()
        }
    }

    func basket(_ account: Account) throws -> Basket {
        switch account.origin {
        case .sale(let id): try #require(scene.state.sale(id)).basket
        case .reservation(let id): try scene.reservation(id).basket
        }
    }

    private mutating func number(_ range: ClosedRange<Int64>) -> Int64 {
        Int64.random(in: range, using: &random)
    }
    private mutating func store() -> LocationID { random.pick([.north, .south]) }

    private mutating func name() -> String {
        lastNumber += 1
        return "n-\(lastNumber)"
    }

    private mutating func basket(at location: LocationID) -> [StockLine] {
        random.pick([[SKU.apple], [.pear], [.apple, .pear]]).map {
            .line(number(1...4), $0, at: location)
        }
    }

    private mutating func report(_ fact: Fact, at location: LocationID) {
        let fates = scene.send(chains[location, default: Chain()].submit(fact)).outcome.receipt?
            .fates
        #expect(fates?.map(\.isConflict) == [false])
    }

    private mutating func sell() {
        let (id, location) = (SaleID(unchecked: name()), store())
        let lines = basket(at: location)
        let prices = lines.map { _ in number(0...999) }
        let total = zip(lines, prices).reduce(0) { $0 + $1.0.quantity * $1.1 }
        let discount = number(0...total)
        let fact = Fact(
            command: .sell(Sell(lines: lines, sale: id)),
            prices: prices.map(Money.euros),
            payment: .cash(total - discount, discount: discount)
        )
        report(fact, at: location)
        accounts.append(Account(origin: .sale(id), location: location, paid: total - discount))
    }

    private mutating func order() throws {
        let (id, location) = (ReservationID(unchecked: name()), store())
        let lines = basket(at: location)
        var account = Account(
            origin: .reservation(id),
            location: location,
            isPrepaid: random.once(in: 2)
        )
        for line in lines {
            let key = try scene.key(line.sku, location)
            account.prices[line.sku] =
                scene.state.offer(key)?.price?.amount ?? scene.state.item(key.item)?.price
        }
        scene.run(
            .reserve(Reserve(reservation: id, owner: .ann, lines: lines, ttl: Milliseconds(1_000))),
            .confirm(id)
        )
        if account.isPrepaid {
            scene.run(.markPaid(id))
            account.paid = lines.reduce(0) { $0 + $1.quantity * (account.prices[$1.sku] ?? 0) }
        }
        accounts.append(account)
    }

    private mutating func handOver() throws {
        guard let index = accounts.indices.randomElement(using: &random),
            case .reservation(let id) = accounts[index].origin,
            let line = try scene.reservation(id).lines.first(where: { $0.open > 0 })
        else { return }
        let (units, price) = (number(1...line.open), try #require(accounts[index].prices[line.sku]))
        let command = Fulfill(
            reservation: id,
            lines: [.line(units, line.sku, at: line.location)],
            releasesRest: random.once(in: 4)
        )
        let isPaidNow = !accounts[index].isPrepaid && !random.once(in: 6)
        let fact = Fact(
            command: .fulfill(command),
            prices: [.euros(cents: price)],
            payment: isPaidNow ? .cash(units * price) : nil
        )
        report(fact, at: line.location)
        if isPaidNow {
            accounts[index].paid += units * price
        } else if !accounts[index].isPrepaid {
            accounts[index].isRegular = false
        }
    }

    private mutating func takeBack() throws {
        guard let index = accounts.indices.randomElement(using: &random) else { return }
        let (account, till) = (accounts[index], store())
        let line = ReturnLine.back(
            number(1...2),
            random.pick([.apple, .pear]),
            soldAt: account.location,
            to: till
        )
        let suggested = try basket(account).refund(for: [line]).first?.amount ?? 0
        let amount = random.once(in: 5) ? number(0...2 * suggested + 100) : suggested
        var command = ReturnGoods(
            origin: account.origin,
            lines: [line],
            returnID: Reference(unchecked: name()),
            refund: .cash(amount)
        )
        if let refusal = scene.send(.returnGoods(command)).outcome.refusal {
            refusals.insert(refusal.reason)
            #expect(amount != suggested || refusal.reason == .exceedsSoldQuantity)
            return
        }
        accounts[index].refunded += amount
        if amount != suggested { accounts[index].isRegular = false }
        // If the answer is lost, the agent reports the same return as a fact.
        guard random.once(in: 4) else { return }
        command.refund = nil
        report(Fact(command: .returnGoods(command), payment: .cash(amount)), at: till)
    }
}

@Suite struct RandomRefundTests {
    @Test(arguments: 0..<12 as Range<UInt64>)
    func `invariant 13: refunds at connected tills never exceed what was paid`(seed: UInt64) throws
    {
        var day = TradingDay(seed: seed)
        for _ in 0..<600 { try day.step() }
        var refundedInFull = 0
        for account in day.accounts {
            #expect(account.refunded <= account.paid, "\(account)")
            let basket = try day.basket(account)
            #expect(
                basket.refundable(in: "EUR")?.amount == account.paid - account.refunded,
                "\(account)"
            )
            guard account.isRegular, account.paid > 0,
                basket.lines.allSatisfy({ $0.returned == $0.units })
            else { continue }
            var kept: Int64 = 0
            if account.isPrepaid, case .reservation(let id) = account.origin {
                // The money for units that never left goes back without goods.
                kept = try day.scene.reservation(id).lines.reduce(0) {
                    $0 + ($1.requested - $1.fulfilled) * (account.prices[$1.sku] ?? 0)
                }
            }
            #expect(account.refunded == account.paid - kept, "\(account)")
            refundedInFull += 1
        }
        let journaled = day.scene.state.journal.reduce(0) { $0 + ($1.refund?.amount?.amount ?? 0) }
        #expect(journaled == day.accounts.reduce(0) { $0 + $1.refunded })
        #expect(refundedInFull > 0 && day.refusals == [.exceedsSoldQuantity, .exceedsPayment])
        #expect(LedgerAudit.check(day.scene.state) == [])
    }
}
