import Ledger
import ShopCore
import Testing

@Suite struct BookingTests {
    var world = World()

    @Test mutating func `an order is booked at the shop's amounts, with its payment and refunds`()
        throws
    {
        var order = ShopOrder(
            "1",
            .line("tea", 1, total: 450),
            .line("tea", 2, total: 550),
            .line(nil, 1, total: 200)
        )
        (order.shipping, order.discount) = (300, 100)
        order.customer = ShopOrder.Customer(
            name: "Ana\n\u{7}Reis",
            contact: "",
            address: String(repeating: "é", count: 400)
        )
        world.place(order)
        world.work()
        #expect(try #require(world.order("1")).balance.map(\.due) == [1_400])
        #expect((world.level("tea").reserved, world.shop.stock("tea")) == (3, 7))

        for paid: Int64 in [1_000, 1_400] {
            world.shop.edit("1") { $0.payment = ShopOrder.Transaction(id: "card 7", amount: paid) }
            world.work()
            #expect(world.order("1")?.balance.map(\.paid) == [paid])
        }
        world.shop.edit("1") {
            ($0.status, $0.refunds) = (.cancelled, [ShopOrder.Transaction(id: "r", amount: 1_400)])
        }
        world.work()
        #expect(world.order("1")?.state == .released)
        #expect(world.order("1")?.balance.map(\.refunded) == [1_400])
        #expect((world.shop.stock("tea"), world.core.status.followedOrders) == (10, 0))
    }

    @Test
    mutating func `an order comes from the fewest locations, and an edit leaves its units there`() {
        world.create("pot")
        for sku in ["tea", "pot"] { world.receive(2, sku, at: .south) }
        world.place(ShopOrder("1", .line("tea", 2), .line("pot", 1)))
        world.work()
        #expect(
            world.order("1")?.booking?.lines == [
                .units(2, "tea", at: .south), .units(1, "pot", at: .south),
            ]
        )
        world.shop.edit("1") { $0.lines[0] = .line("tea", 3, total: 1_000) }
        world.work()
        #expect((world.level("tea", at: .south).reserved, world.level("tea").reserved) == (2, 1))
        #expect(world.order("1")?.balance.map(\.total) == [1_100])
    }

    @Test
    mutating func
        `orders of one batch don't count on the same units, and one beyond the stock is booked too`()
    {
        world.receive(10, "tea", at: .south)
        for number in ["1", "2", "3"] { world.place(ShopOrder(number, .line("tea", 10))) }
        world.work()
        #expect((world.level("tea").reserved, world.level("tea", at: .south).reserved) == (20, 10))
        #expect(world.order("3")?.booking?.uncovered == [.units(10, "tea")])
    }

    @Test
    mutating func
        `at the first start only open orders are booked, and old ones stay out when they change`()
    {
        for (number, status) in [("1", ShopOrder.Status.open), ("2", .shipped), ("3", .cancelled)] {
            var order = ShopOrder(number, .line("tea", 1), status: status)
            order.predatesFirstRead = true
            world.place(order)
        }
        world.work()
        world.shop.edit("2") { $0.shipping = 5 }
        world.work()
        #expect(["1", "2", "3"].map { world.order($0)?.state } == [.confirmed, nil, nil])
        world.shop.edit("3") { $0.status = .open }
        world.work()
        #expect((world.level("tea").reserved, world.shop.stock("tea")) == (2, 8))
    }

    @Test
    mutating func
        `an unknown SKU is a problem until its item exists, and the other lines are booked meanwhile`()
    {
        world.place(ShopOrder("1", .line("tea", 1), .line("pot", 2)))
        world.work()
        world.restart()
        world.work()
        #expect(
            world.core.status.orderProblems["1"]?.hasPrefix("the ledger has no item pot") == true
        )
        #expect((world.level("tea").reserved, world.order("1")?.balance.first?.total) == (1, 300))
        world.create("pot")
        world.work()
        #expect((world.level("pot").reserved, world.order("1")?.balance.first?.total) == (2, 300))
        #expect(world.core.status.orderProblems == [:])
    }

    @Test mutating func `an unreadable order stops no other, and can be skipped`() {
        world.place(ShopOrder(number: "1", defect: "its total is text"))
        world.place(ShopOrder("2", .line("tea", 1, total: .max)))
        world.place(ShopOrder("3 é", .line("tea", 1)))
        world.work()
        #expect(world.core.status.orderProblems.keys.sorted() == ["1", "2"])
        #expect(world.level("tea").reserved == 1)
        for number in ["1", "2", "3 é"] { world.handle(.skip(number)) }
        world.work(seconds: 1_000)
        #expect((world.core.status.orderProblems, world.core.status.followedOrders) == ([:], 1))
    }

    @Test mutating func `an order without goods is not booked, and is no problem`() {
        world.channel.ignoredSKUs = ["POST"]
        world.restart()
        world.place(ShopOrder("1", .line("POST", 1), .line(nil, 1)))
        world.work()
        #expect(world.order("1") == nil)
        #expect(world.core.status.orderProblems == [:])
    }

    @Test mutating func `a weighed item is booked in its steps, and its stock is rounded down`()
        throws
    {
        world.create("ham", measure: Measure(unit: "kg", decimals: 3))
        world.receive(5_000, "ham")
        world.shop.products["ham"] = ShopProduct(sku: "ham", stock: .zero, price: nil)
        var order = ShopOrder("1", .line("ham", 1, total: 999), .line("tea", 1))
        order.lines[0].quantity = try #require(ShopQuantity("1.25"))
        order.lines[1].quantity = try #require(ShopQuantity("0.5"))
        world.place(order)
        world.work()
        #expect((world.level("ham").reserved, world.shop.stock("ham")) == (1_250, 3))
        #expect(
            world.core.status.orderProblems["1"]?.hasPrefix("the item tea can't be sold") == true
        )
    }

    @Test mutating func `a shop that keeps a former SKU still books and shows the item`() {
        world.place(ShopOrder("1", .line("tea", 1)))
        world.work()
        world.rename("tea", to: "earl-grey")
        world.work()
        world.shop.edit("1") { $0.lines.append(.line("earl-grey", 2)) }
        world.receive(5, "earl-grey")
        world.work()
        #expect((world.level("earl-grey").reserved, world.shop.stock("tea")) == (3, 12))
    }

    @Test(arguments: [true, false])
    mutating func `a shipment on either side reaches the other`(isInShop: Bool) {
        world.place(ShopOrder("1", .line("tea", 2, isSubtracted: false)))
        world.work()
        #expect(world.shop.stock("tea") == 10)
        if isInShop {
            world.shop.edit("1") { $0.status = .shipped }
        } else {
            world.run(.fulfill(Fulfill(reservation: .web("1"))))
        }
        world.work()
        #expect((world.order("1")?.state, world.shop.orders["1"]?.status) == (.fulfilled, .shipped))
        #expect((world.level("tea").onHand, world.shop.stock("tea")) == (8, 8))
        #expect(world.writes == [])
    }

    @Test mutating func `an order that staff cancel is cancelled in the shop`() {
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
        world.run(.release(Release(reservation: .web("1"))))
        world.work()
        #expect((world.shop.orders["1"]?.status, world.shop.stock("tea")) == (.cancelled, 10))
    }

    @Test
    mutating func `an order that staff cancel and the shop ships all the same leaves the stock`() {
        world.shop.refusesReports = true
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
        world.run(.release(Release(reservation: .web("1"))))
        world.work()
        #expect(
            world.core.status.orderProblems["1"]
                == "it has ended in the ledger, but the shop refuses"
        )
        #expect(world.shop.stock("tea") == 8)
        world.shop.edit("1") { $0.status = .shipped }
        world.work()
        #expect((world.level("tea").onHand, world.shop.stock("tea")) == (8, 8))
        #expect(world.core.status.orderProblems == [:])
    }

    @Test mutating func `a deleted order is cancelled`() {
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
        world.shop.set("1", to: nil)
        world.handle(.compare)
        world.work()
        #expect((world.order("1")?.state, world.shop.stock("tea")) == (.released, 10))
    }

    @Test mutating func `a refund beyond the payment is a problem, but the cancellation is booked`()
    {
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
        world.shop.edit("1") {
            ($0.status, $0.refunds) = (.cancelled, [ShopOrder.Transaction(id: "r", amount: 50)])
        }
        world.work(seconds: 200)
        #expect(world.order("1")?.state == .released)
        #expect(
            world.core.status.orderProblems["1"]?.hasPrefix("the ledger refuses its refunds")
                == true
        )
    }

    @Test mutating func `a shipped order that the ledger has retired is not booked again`() {
        let earlier = world.ledger
        world.work()
        world.place(ShopOrder("1", .line("tea", 2), status: .shipped))
        world.work()
        #expect(world.order("1")?.state == .fulfilled)
        world.ledger = earlier
        world.shop.edit("1") { $0.shipping = 1 }
        world.work()
        #expect(world.order("1") == nil)
    }

    @Test
    mutating func
        `open orders are booked once after the loss of the connector's or the cluster's data`()
    {
        let backup = world.ledger
        world.place(ShopOrder("1", .line("tea", 2)))
        world.work()
        (world.records, world.progress) = ([:], ShopProgress())
        world.restart()
        world.work()
        #expect(world.level("tea").reserved == 2)
        world.ledger = backup
        world.restart()
        world.work()
        #expect((world.level("tea").reserved, world.shop.stock("tea")) == (2, 8))
    }
}
