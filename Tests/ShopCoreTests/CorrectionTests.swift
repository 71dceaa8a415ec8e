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
