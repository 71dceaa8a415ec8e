import AgentCore
import AgentTesting
import Doubles
import Ledger
import TestSupport

/// A seeded day of web orders, price changes, sales, returns and exchanges at two stores.
struct TradingDay {
    var cluster = InMemoryCluster()
    var devices: [Device] = []
    /// The sale or order that each return or exchange names.
    private(set) var origins: [RequestID: ReturnGoods.Origin] = [:]
    private var random: SplitMix
    private var step = 0
    private var orders: [ReservationID] = []

    init(seed: UInt64) {
        random = SplitMix(seed: seed)
        cluster.featureVersion = .newest
        for shop in World.shops {
            cluster.apply(.upsertLocation(UpsertLocation(id: shop, name: shop.text)))
            let rows = InMemoryAgentRows(location: shop, instance: Reference(unchecked: shop.text))
            devices.append(
                Device(location: shop, rows: rows, settings: AgentSettings(), seed: random.next())
            )
        }
        for sku in World.skus {
            cluster.apply(
                .upsertItem(UpsertItem(sku: sku, title: sku.text, price: 333, currency: "EUR"))
            )
            let lines = World.shops.map { StockLine(sku: sku, location: $0, quantity: 1_000) }
            cluster.apply(.receive(Receive(lines: lines)))
        }
    }

    /// Whether every till has its answer, and every agent has sent its facts and seen the whole journal.
    var isQuiet: Bool {
        devices.allSatisfy {
            $0.operations.isEmpty && $0.calls.isEmpty && $0.core.head.outboxDepth == 0
                && $0.core.head.mirror?.position == cluster.state.header.position
        }
    }

    /// Runs steps of 50 ms; with `hasFaults`, messages get lost, stores go offline, disks fill up and agents crash.
    mutating func run(steps: Int, isOpen: Bool, hasFaults: Bool = false) {
        for _ in 0..<steps {
            step += 1
            cluster.pass(50)
            if isOpen, random.once(in: 12) { orderOnline() }
            let request = isOpen ? returnRequest() : nil
            for index in devices.indices {
                var device = devices.remove(at: index)
                // Both stores often get the same return at the same moment.
                if isOpen, random.once(in: 4) { serve(request, at: &device) }
                turn(&device, hasFaults)
                devices.insert(device, at: index)
            }
        }
    }

    private mutating func turn(_ device: inout Device, _ hasFaults: Bool) {
        device.clock.steady = Milliseconds(device.clock.steady.rawValue + 50)
        if !hasFaults {
            device.core.disarm()
        } else if random.once(in: 80) {
            device.core.arm(lifetime: Int.random(in: 0...3, using: &random), random.once(in: 2))
        } else if random.once(in: 30) {
            device.core.rows.commitsUntilFull = random.once(in: 5) ? 1 : nil
        }
        var inputs: [AgentInput] = [.tick]
        if device.isConnected ? hasFaults && random.once(in: 100) : random.once(in: 5) {
            device.isConnected.toggle()
            inputs.append(device.isConnected ? .connected(to: nil) : .disconnected)
        }
        cluster.location = device.location
        let due = device.calls.filter { $0.due <= step }
        device.calls.removeAll { $0.due <= step }
        for (_, call) in due {
            let isLate = hasFaults && random.once(in: 30)
            if isLate { device.calls.append((due: step + 30, call: call)) }
            let answer = isLate ? .failed : cluster.answer(call.payload)
            inputs.append(
                .answered(call: call.id, hasFaults && random.once(in: 20) ? .failed : answer)
            )
        }
        let end = cluster.state.header.position
        if let start = device.feedAt, start < end {
            let rows = cluster.feed(of: device.location, after: start, through: end)
            inputs.append(.changes(rows, after: start, through: end))
            device.feedAt = end
        }
        for (ticket, operation) in device.operations.sorted(by: { $0.key < $1.key })
        where !operation.isRequested {
            device.operations[ticket]?.isRequested = true
            inputs.append(.till(ticket: ticket, operation.request))
        }
        device.handle(inputs, step: step, &random)
    }

    // MARK: Customers

    private mutating func lines(at shop: LocationID) -> [StockLine] {
        World.skus.shuffled(using: &random).prefix(Int.random(in: 1...2, using: &random)).map {
            StockLine(sku: $0, location: shop, quantity: Quantity.random(in: 1...3, using: &random))
        }
    }

    private mutating func orderOnline() {
        let (id, shop) = (ReservationID(unchecked: "order-\(step)"), random.pick(World.shops))
        let owner = Owner(kind: .customer, reference: Reference(unchecked: id.text))
        cluster.apply(
            .reserve(
                Reserve(
                    reservation: id,
                    owner: owner,
                    lines: lines(at: shop),
                    ttl: LedgerLimits.ttlMax
                )
            )
        )
        cluster.apply(.confirm(Confirm(reservation: id)))
        if random.once(in: 3) {
            cluster.apply(.markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi"))))
        }
        orders.append(id)
        let price = Money(amount: Int64.random(in: 1...999, using: &random), currency: "EUR")
        cluster.apply(
            .setOffer(SetOffer(sku: random.pick(World.skus), location: shop, price: price))
        )
    }

    /// Returns what the ledger knows of a sale or an order.
    func basket(_ origin: ReturnGoods.Origin) -> Basket? {
        switch origin {
        case .sale(let id): cluster.state.sale(id)?.basket
        case .reservation(let id): cluster.state.reservation(id)?.basket
        }
    }

    private mutating func returnRequest() -> (goods: ReturnGoods, refund: Int64)? {
        let recent = cluster.state.journal.suffix(30).compactMap { row -> ReturnGoods.Origin? in
            if row.kind == .fulfill { return row.reservation.map { .reservation($0.id) } }
            return row.madeSale.map { .sale($0.id) }
        }
        guard let origin = recent.randomElement(using: &random), let basket = basket(origin),
            let sold = basket.lines.filter({ $0.units > 0 }).randomElement(using: &random)
        else { return nil }
        let quantity = Quantity.random(in: 1...sold.units, using: &random)
        let lines = [ReturnLine(sku: sold.sku, soldAt: sold.location, quantity: quantity)]
        // Some tills ask for everything that was paid, whatever came back before.
        let amounts = random.once(in: 4) ? basket.paid : basket.refund(for: lines)
        let goods = ReturnGoods(
            origin: origin,
            lines: lines,
            disposition: random.once(in: 3) ? .damaged : .restock
        )
        return (goods, amounts?.first?.amount ?? 0)
    }

    private mutating func serve(
        _ back: (goods: ReturnGoods, refund: Int64)?,
        at device: inout Device
    ) {
        let id = RequestID(unchecked: "\(device.location)-\(step)")
        let lines = lines(at: device.location)
        let price = Money(amount: Int64.random(in: 100...999, using: &random), currency: "EUR")
        let discount = Int64.random(in: 0...99, using: &random)
        let due = lines.reduce(0) { $0 + $1.quantity * price.amount } - discount
        var request = TillRequest(
            id: id,
            command: .sell(Sell(lines: lines)),
            prices: lines.map { ItemPrice(sku: $0.sku, price: price) }
        )
        request.payment = .paying(due, discount: discount)
        let choice = Int.random(in: 0..<8, using: &random)
        if choice < 4, var back {
            // A till doesn't know where the goods were sold.
            back.goods.lines[0].soldAt = device.location
            origins[id] = back.goods.origin
            if case .sale(let sale) = back.goods.origin, random.once(in: 2),
                let number = cluster.state.sale(sale)?.receipt?.payment?.receipt
            {
                back.goods.origin = .sale(SaleID(unchecked: number.text))
            }
            let credit = min(due, back.refund)
            if choice == 0 {
                request.payment = .paying(due, discount: discount, credit: credit)
                request.exchanged = ExchangedGoods(
                    goods: back.goods,
                    refund: .paying(back.refund, credit: credit)
                )
            } else {
                request = TillRequest(id: id, command: .returnGoods(back.goods))
                request.payment = .paying(back.refund)
            }
        } else if choice < 6, let handOver = handOver(id, at: device.location) {
            request = handOver
        }
        device.tickets += 1
        device.operations[device.tickets] = Device.TillOperation(request: request)
    }

    private mutating func handOver(_ id: RequestID, at shop: LocationID) -> TillRequest? {
        let waiting = orders.compactMap { cluster.state.reservation($0) }.filter {
            $0.state == .confirmed && $0.lines[0].location == shop
        }
        guard let order = waiting.first, let index = order.lines.firstIndex(where: { $0.open > 0 }),
            let price = order.terms?.prices[index]
        else { return nil }
        let quantity = Quantity.random(in: 1...order.lines[index].open, using: &random)
        let line = StockLine(sku: order.lines[index].sku, location: shop, quantity: quantity)
        var request = TillRequest(
            id: id,
            command: .fulfill(
                Fulfill(reservation: order.id, lines: [line], releasesRest: random.once(in: 3))
            )
        )
        if !order.isPaid { request.payment = .paying(price.amount * quantity) }
        return request
    }
}
