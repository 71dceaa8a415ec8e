import Foundation
import Ledger
import ShopCore
import TestSupport
import Testing

/// Customers, staff and faults act at random between any two steps of the core.
private struct Simulation {
    static let skus = ["tea", "cup", "pot"]

    var world = World(skus, stock: 12, shown: 12)
    private var random: SplitMix
    /// Whether only the shop takes units, and no write lands after its call has ended.
    ///
    /// Then nothing may be oversold.
    private let isStrict: Bool
    private var delayed: [ShopSync.Effect] = []
    private var placed = 0
    private(set) var received = ["tea": 12, "cup": 12, "pot": 12]
    /// The orders that staff have ended in the ledger, and which customers leave alone from then on.
    private var ended: Set<String> = []

    init(seed: UInt64, isStrict: Bool) {
        (random, self.isStrict) = (SplitMix(seed: seed), isStrict)
        world.shop.writing = isStrict ? .compareAndSet : random.pick(FakeShop.Writing.allCases)
        world.channel.pushesPrices = true
        world.restart()
    }

    mutating func step() {
        if random.once(in: 200) { world.restart() }
        let effect = world.next(withNotices: !random.once(in: 3))
        if random.once(in: 3) { act() }
        world.pass(milliseconds: random.pick([1, 10, 50, 400]))
        if case .wait = effect {
            return world.pass(milliseconds: random.once(in: 300) ? 86_400_000 : 500)
        }
        switch Int.random(in: 0..<60, using: &random) {
        case 0: world.answer(.failure(.failed("not sent")))
        case 1: world.answer(.failure(.throttled(retryAfter: .seconds(2))))
        case 2, 3:
            _ = world.perform(effect)
            if case .save = effect { return world.restart() }
            world.answer(.failure(.failed("the answer was lost")))
        case 4:
            _ = world.perform(effect)
            world.restart()
        case 5:
            if case .submit = effect { delayed.append(effect) }
            if case .write = effect, !isStrict { delayed.append(effect) }
            world.answer(.failure(.failed("timed out")))
        default:
            let answer = world.perform(effect)
            if random.once(in: 6) { act() }
            world.answer(answer)
        }
        if !delayed.isEmpty, random.once(in: 10) { _ = world.perform(delayed.removeFirst()) }
    }

    private mutating func act() {
        let (sku, location) = (random.pick(Self.skus), random.pick([LocationID.north, .south]))
        let number = "\(placed - Int.random(in: 0..<5, using: &random))"
        let late =
            random.once(in: 2)
            ? world.now.advanced(by: Milliseconds(random.pick([300, 2_000, 4_900]))) : nil
        let order = ended.contains(number) ? nil : world.shop.orders[number]
        let (count, isOpen) = (Int.random(in: 1...3, using: &random), order?.status == .open)
        switch Int.random(in: 0..<20, using: &random) {
        case 0..<6 where world.shop.free(sku) >= count:
            placed += 1
            let line = ShopOrder.Line.line(
                sku,
                count,
                total: 1_000,
                isSubtracted: !random.once(in: 3)
            )
            world.shop.set("\(placed)", to: ShopOrder("\(placed)", line), visibleAt: late)
        case 6 where isOpen && world.shop.free(sku) >= count:
            world.shop.edit(number, visibleAt: late) { $0.lines.append(.line(sku, count)) }
        case 7 where isOpen && order?.lines.count != 1:
            world.shop.edit(number, visibleAt: late) { $0.lines.removeFirst() }
        case 8 where isOpen:
            world.shop.edit(number, visibleAt: late) { order in
                order.payment = order.payment ?? ShopOrder.Transaction(id: "pay", amount: 500)
                for index in order.lines.indices { order.lines[index].isSubtracted = true }
            }
        case 9 where isOpen: world.shop.edit(number, visibleAt: late) { $0.status = .cancelled }
        case 10 where isOpen: world.shop.edit(number, visibleAt: late) { $0.status = .shipped }
        case 11 where order?.payment != nil:
            world.shop.edit(number, visibleAt: late) {
                $0.refunds = [ShopOrder.Transaction(id: "back", amount: 200)]
            }
        case 12 where isOpen && world.order(number)?.state == .confirmed && !isStrict:
            let id = ReservationID.web(number)
            guard Self.skus.allSatisfy({ order?.count(of: $0) == world.booked($0, in: number) })
            else { return }
            ended.insert(number)
            world.send(
                random.once(in: 3)
                    ? .release(Release(reservation: id)) : .fulfill(Fulfill(reservation: id))
            )
        case 13 where isOpen && !isStrict: world.shop.set(number, to: nil, visibleAt: late)
        case 14 where order?.status == .cancelled && !isStrict:
            world.shop.edit(number, visibleAt: late) { $0.status = .open }
        case 15 where !isStrict: world.send(.sell(Sell(lines: [.units(1, sku, at: location)])))
        case 16: world.create(sku, price: Int64(count) * 100)
        case 17, 18:
            world.receive(Quantity(count), sku, at: isStrict ? .north : location)
            received[sku, default: 0] += count
        default: break
        }
    }

    var numbers: [String] { (0...placed).map { "\($0)" } }

    /// Lets the late messages arrive, and the core work without faults until its next listing of the catalogue is over.
    mutating func settle() {
        for effect in delayed { _ = world.perform(effect) }
        for _ in 0..<3 {
            world.pass(milliseconds: 1_200_000)
            world.work(seconds: 45)
        }
    }
}

extension World {
    /// Returns the units of an item that an order has reserved or handed over.
    fileprivate func booked(_ sku: String, in number: String) -> Int {
        (order(number)?.lines ?? []).filter { $0.sku.text == sku }.reduce(0) {
            $0 + Int($1.requested - $1.released)
        }
    }
}

@Suite struct SimulationTests {
    /// `SHOP_SEEDS` sets the number of seeds for a longer run.
    private static let seeds =
        1...(ProcessInfo.processInfo.environment["SHOP_SEEDS"].flatMap { UInt64($0) } ?? 6)

    @Test(arguments: seeds)
    func `once all is quiet, each order is booked once and the shop's numbers are the ledger's`(
        seed: UInt64
    ) {
        var simulation = Simulation(seed: seed, isStrict: false)
        for _ in 0..<1_000 { simulation.step() }
        simulation.settle()
        let world = simulation.world
        #expect(simulation.numbers.count > 10)
        for sku in Simulation.skus {
            let available = world.channel.locations.reduce(0) {
                $0 + max(0, world.level(sku, at: $1).available)
            }
            #expect(max(0, world.shop.free(sku)) == available, "\(sku)")
            let item = world.ledger.itemKey(SKU(unchecked: sku)).flatMap(world.ledger.item)
            #expect(world.shop.products[sku]?.price == item?.price)
            for number in simulation.numbers {
                #expect(
                    world.booked(sku, in: number) == world.shop.orders[number]?.count(of: sku) ?? 0,
                    "order \(number)"
                )
            }
        }
        for (number, order) in world.shop.orders {
            let states: [ShopOrder.Status: Reservation.State] = [
                .open: .confirmed, .shipped: .fulfilled, .cancelled: .released,
            ]
            #expect(world.order(number)?.state == states[order.status], "order \(number)")
            let balance = world.order(number)?.balance.first
            #expect(balance?.paid ?? 0 == order.payment?.amount ?? 0, "order \(number)")
            #expect(balance?.refunded ?? 0 == order.refunds.first?.amount ?? 0, "order \(number)")
        }
        let status = world.core.status
        #expect((status.failures, status.orderProblems, status.productProblems) == ([], [:], [:]))
        #expect(status.followedOrders == world.shop.orders.values.count { $0.status == .open })
    }

    @Test(arguments: seeds)
    func `a shop that compares and sets never shows a unit that it has sold`(seed: UInt64) throws {
        var simulation = Simulation(seed: seed, isStrict: true)
        for step in 0..<1_000 {
            let writes = simulation.world.writes.count
            simulation.step()
            guard simulation.world.writes.count > writes else { continue }
            let shop = simulation.world.shop
            for sku in Simulation.skus {
                let sold = shop.orders.values.reduce(0) { $0 + $1.count(of: sku) }
                let (offered, received) = (
                    sold + max(0, shop.free(sku)), simulation.received[sku, default: 0]
                )
                try #require(offered <= received, "\(sku) at step \(step)")
            }
        }
        #expect(simulation.numbers.count > 10)
    }
}
