import Ledger
import ShopCore
import Testing

/// One side takes back what it had said about an order of two teas.
@Suite struct CorrectionTests {
    var world = World()

    init() {
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
    }

    private var problem: String { world.core.status.orderProblems["1"] ?? "" }

    private mutating func handOver() {
        world.run(.fulfill(Fulfill(reservation: .web("1"))))
    }

    private mutating func takeBack(voids: Bool) {
        let line = ReturnLine(sku: SKU(unchecked: "tea"), soldAt: .north, quantity: 2)
        world.run(
            .returnGoods(ReturnGoods(origin: .reservation(.web("1")), lines: [line], voids: voids))
        )
    }

    private mutating func setMoney(paid: Int64?, refund: Int64?) -> [Int64] {
        world.shop.edit("1") { order in
            order.payment = paid.map { ShopOrder.Transaction(id: "card", amount: $0) }
            order.refunds = refund.map { [ShopOrder.Transaction(id: "r", amount: $0)] } ?? []
        }
        world.work()
        return world.order("1")?.balance.flatMap { [$0.paid, $0.refunded] } ?? []
    }

    /// Changes the order as the shop shows it, without an effect on the shop's stock.
    private mutating func restate(_ change: (inout ShopOrder) -> Void) {
        let products = world.shop.products
        world.shop.edit("1", change)
        world.shop.products = products
        world.work()
    }

    @Test(arguments: [
        ([7, 3, 4], "coffee"), ([7, 3, 4], "unknown"), ([7, 3], "coffee"), ([7], ""),
    ])
    mutating func `a line keeps its item when its product gets another SKU or is deleted`(
        ids: [Int],
        sku: String
    ) {
        world.create("coffee")
        restate { $0.lines[0].ids = [7, 3, 4] }
        world.handle(.compare)
        world.work()
        restate { ($0.lines[0].ids, $0.lines[0].sku, $0.status) = (ids, sku, .shipped) }
        #expect(world.order("1")?.lines.map { "\($0.sku) \($0.fulfilled)" } == ["tea 2"])
        #expect(problem == "")
    }

    @Test mutating func `a line follows the shop to another product`() {
        world.create("coffee")
        restate { $0.lines[0].ids = [7, 3] }
        world.handle(.compare)
        world.work()
        restate { ($0.lines[0].ids, $0.lines[0].sku) = ([7, 5], "coffee") }
        #expect((world.level("tea").reserved, world.level("coffee").reserved) == (0, 2))
    }

    @Test mutating func `units stay reserved when an unknown SKU takes their place`() {
        restate { $0.lines[0].sku = "unknown" }
        #expect(problem.hasPrefix("tea stays reserved") && world.level("tea").reserved == 2)
    }

    @Test mutating func `a shipped order isn't sold again under another SKU`() {
        world.create("coffee")
        restate { $0.status = .shipped }
        restate { $0.lines[0].sku = "coffee" }
        #expect(problem.hasPrefix("tea was handed over") && world.level("coffee").onHand == 0)
        takeBack(voids: false)
        world.work()
        #expect((problem, world.level("coffee").onHand) == ("", -2))
    }

    @Test mutating func `an edit doesn't change what was paid in a shop that only has a total`() {
        func edit(units: Int, refund: Int64 = 0) -> [Int64] {
            restate { order in
                order.lines = [.line("tea", units)]
                order.payment = ShopOrder.Transaction(id: "paid", amount: 100 * Int64(units))
                order.refunds = [ShopOrder.Transaction(id: "r", amount: refund)]
                order.assumesPaidAmount = true
            }
            return world.order("1")?.balance.flatMap { [$0.paid, $0.due, $0.owed] } ?? []
        }
        #expect(edit(units: 2) == [200, 0, 0])
        #expect(edit(units: 3) == [200, 100, 0])
        #expect(edit(units: 1) == [200, 0, 100])
        #expect(edit(units: 1, refund: 100) == [200, 0, 0])
    }

    @Test(arguments: ["1", "2"], [true, false])
    mutating func `an order that was shipped and cancelled between two reads waits for a person`(
        number: String,
        hasLeft: Bool
    ) {
        var order = ShopOrder(number, .line("tea", 2), status: .cancelled)
        order.wasShipped = true
        world.place(order)
        world.work()
        #expect(world.order(number)?.state == .confirmed)
        #expect(world.core.status.orderProblems[number]?.contains("shipped it and then") == true)
        let id = ReservationID.web(number)
        world.run(hasLeft ? .fulfill(Fulfill(reservation: id)) : .release(Release(reservation: id)))
        world.work()
        let problem = world.core.status.orderProblems[number]
        #expect(hasLeft ? problem?.contains("book their return") == true : problem == nil)
    }

    @Test mutating func `a payment or refund that the shop lowers or removes is corrected`() {
        let steps: [(Int64?, Int64?)] = [
            (200, 50), (200, 0), (200, 30), (200, nil), (150, 20), (nil, nil), (200, nil),
        ]
        for (paid, refund) in steps {
            let recorded = setMoney(paid: paid, refund: refund)
            #expect(recorded == [paid ?? 0, refund ?? 0])
            #expect(problem == "")
        }
    }

    @Test(arguments: [true, false])
    mutating func `deleting or archiving an order doesn't undo its money`(isDeleted: Bool) {
        _ = setMoney(paid: 200, refund: 50)
        var archived = ShopOrder("1", .line("tea", 2), status: .cancelled)
        archived.isArchived = true
        world.shop.set("1", to: isDeleted ? nil : archived)
        world.handle(.compare)
        world.work()
        #expect(world.order("1")?.state == .released)
        #expect(world.order("1")?.balance.flatMap { [$0.paid, $0.refunded] } == [200, 50])
    }

    @Test(arguments: [true, false], [true, false])
    mutating func
        `a hand-over that is voided after its report is a problem until one side is corrected`(
            isDuringOutage: Bool,
            isCorrectedInShop: Bool
        )
    {
        handOver()
        world.work()
        #expect(world.core.status.followedOrders == 0)
        takeBack(voids: true)
        if isDuringOutage { world.restart() }
        world.work(seconds: 200)
        #expect(problem.contains("its hand-over was voided"))
        #expect(world.order("1")?.state == .confirmed)
        if isCorrectedInShop {
            world.shop.edit("1") { $0.status = .open }
            world.work()
            #expect(problem == "")
            world.shop.edit("1") { $0.status = .shipped }
        } else {
            handOver()
        }
        world.work()
        #expect((problem, world.core.status.followedOrders) == ("", 0))
        #expect((world.level("tea").onHand, world.shop.stock("tea")) == (8, 8))
    }

    @Test(arguments: [true, false])
    mutating func
        `an order that the shop cancels after its hand-over is a problem until it is returned or skipped`(
            isReturned: Bool
        )
    {
        handOver()
        world.work()
        world.shop.edit("1") { $0.status = .cancelled }
        world.work(seconds: 200)
        #expect(problem.contains("its goods were handed over"))
        #expect(world.shop.stock("tea") == 8)
        if isReturned { takeBack(voids: false) } else { world.handle(.skip("1")) }
        world.work()
        #expect((problem, world.core.status.followedOrders) == ("", 0))
        #expect(world.shop.stock("tea") == (isReturned ? 10 : 8))
    }
}
