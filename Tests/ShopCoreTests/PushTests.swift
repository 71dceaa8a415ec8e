import Ledger
import ShopCore
import Testing

@Suite struct PushTests {
    private static let many = (0..<300).map { "item-\(1_000 + $0)" }

    @Test func `the shop shows what its locations can promise, less the buffer`() {
        var world = World()
        world.channel.buffer = ShopQuantity(whole: 2)
        world.receive(5, "tea", at: .south)
        world.receive(50, "tea", at: .far)
        world.offlineAllotments[.south] = 4
        world.shop.products["other"] = ShopProduct(
            sku: "other",
            stock: ShopQuantity(whole: 7),
            price: 1
        )
        world.restart()
        world.work()
        #expect(["tea", "cup", "other"].map(world.shop.stock) == [9, 8, 7])
        #expect(world.core.status.unmatchedProducts == 1)
    }

    @Test(arguments: [true, false])
    func `prices are pushed only if the channel says so`(pushesPrices: Bool) {
        var world = World()
        world.channel.pushesPrices = pushesPrices
        world.restart()
        world.work()
        world.create("tea", price: 250)
        world.create("cup", price: 0)
        world.work(seconds: 1)
        #expect(
            ["tea", "cup"].map { world.shop.products[$0]?.price } == [
                pushesPrices ? 250 : 100, 100,
            ]
        )
    }

    @Test(arguments: FakeShop.Writing.allCases)
    func `a push keeps the units of an order that is not visible yet`(writing: FakeShop.Writing) {
        var world = World()
        world.shop.writing = writing
        world.work()
        let late = world.now.advanced(by: Milliseconds(4_000))
        world.shop.set("1", to: ShopOrder("1", .line("tea", 3)), visibleAt: late)
        world.receive(1, "tea")
        world.work(seconds: 1)
        #expect((world.shop.stock("tea"), world.level("tea").reserved) == (8, 0))
        world.work()
        #expect((world.writes.count, world.level("tea").reserved) == (1, 3))
    }

    @Test func `a sale between the read and the write is not undone`() {
        var world = World()
        world.work()
        world.receive(1, "tea")
        world.work { world, effect in
            if case .write = effect, world.shop.orders.isEmpty {
                world.place(ShopOrder("1", .line("tea", 3)))
            }
            #expect(world.shop.stock("tea") <= (world.shop.orders.isEmpty ? 10 : 8))
            return nil
        }
        #expect(world.shop.stock("tea") == 8)
    }

    @Test func `a fall without an order is undone, but only after all open orders were read`() {
        var world = World()
        world.work()
        world.shop.setUnnoticed(ShopOrder("1", .line("tea", 3)))
        world.shop.products["cup"]?.stock = .zero
        for sku in ["tea", "cup"] { world.receive(1, sku) }
        world.work()
        #expect(world.writes.filter { $0.product.sku == "tea" }.map(\.stock?.text) == ["8"])
        #expect((world.level("tea").reserved, world.shop.stock("cup")) == (3, 11))
    }

    @Test func `falls to zero are sent first`() {
        var world = World(Self.many, stock: 5)
        world.lose(5, of: Self.many.suffix(2))
        world.restart()
        world.work()
        #expect(world.writes.prefix(3).map(\.stock?.text) == ["0", "0", "5"])
        #expect(world.writes.count == 300)
    }

    @Test(arguments: [true, false])
    func `emptying much of the catalogue waits for a release or a correction, but a sale doesn't`(
        isReleased: Bool
    ) {
        let skus = Array(Self.many.prefix(30))
        var world = World(skus)
        world.work()
        world.lose(10, of: skus.prefix(20))
        world.work()
        world.restart()
        world.work()
        world.run(.sell(Sell(lines: [.units(10, skus[25])])))
        world.work()
        #expect(world.writes.map(\.product.sku) == [skus[25]])
        #expect(world.core.status.heldProducts == 20)
        if isReleased {
            world.handle(.release)
        } else {
            for sku in skus.prefix(19) { world.receive(10, sku) }
        }
        world.work()
        #expect(skus.count { world.shop.stock($0) == 0 } == (isReleased ? 21 : 2))
        #expect(world.core.status.heldProducts == 0)
    }

    @Test func `emptying the catalogue little by little is held back too`() {
        let skus = Array(Self.many.prefix(40))
        var world = World(skus)
        for sku in skus {
            world.work(seconds: 2)
            world.lose(10, of: [sku])
        }
        world.work()
        #expect((world.writes.count, world.core.status.heldProducts) == (12, 28))
    }

    @Test func `a throttling shop gets no call until the time that it names`() {
        var world = World()
        var calls: [LogTime] = []
        world.work(seconds: 100) { world, effect in
            switch effect {
            case .readLedger, .submit, .save, .readRecords: return nil
            default: calls.append(world.now)
            }
            return calls.count == 1 ? .failure(.throttled(retryAfter: .seconds(60))) : nil
        }
        #expect(calls[1] >= calls[0].advanced(by: Milliseconds(60_000)))
        #expect(world.core.status.failures == [])
    }

    @Test func `orders are booked while writes fail`() {
        var world = World(shown: 20)
        world.place(ShopOrder("1", .line("tea", 1)))
        world.work { _, effect in
            if case .write = effect { .failure(.failed("no permission")) } else { nil }
        }
        #expect(world.level("tea").reserved == 1)
        #expect(world.core.status.failures == ["no permission"])
    }

    @Test func `a shop that doesn't keep what is written is a problem`() {
        var world = World(["tea"], shown: 20)
        world.shop.ignoresWrites = true
        world.work(seconds: 100)
        #expect(world.core.status.productProblems.keys.sorted() == ["tea"])
        #expect(world.writes.count == 5)
        world.shop.ignoresWrites = false
        world.work(seconds: 200)
        #expect((world.shop.stock("tea"), world.core.status.productProblems) == (10, [:]))
    }

    @Test func `the comparison finds new products, changed numbers and missed changes of orders`() {
        var world = World()
        world.work()
        world.place(ShopOrder("1", .line("tea", 2), status: .shipped))
        world.work { _, effect in
            guard case .readOrders = effect else { return nil }
            return .orders(OrderPage(orders: [], cursor: "1", hasMore: false), stored: [])
        }
        for number in 2...5 { world.place(ShopOrder("\(number)", .line(nil, 1), status: .shipped)) }
        world.work { _, effect in
            guard case .readOrders = effect else { return nil }
            return .orders(OrderPage(orders: [], cursor: "5", hasMore: false), stored: [])
        }
        world.create("pot")
        world.shop.products["pot"] = ShopProduct(
            sku: "pot",
            stock: ShopQuantity(whole: 4),
            price: nil
        )
        world.shop.products["cup"]?.stock = ShopQuantity(whole: 99)
        world.work()
        #expect(world.order("1") == nil)
        world.handle(.compare)
        world.work()
        #expect(["tea", "cup", "pot"].map(world.shop.stock) == [8, 10, 0])
        #expect(world.order("1")?.state == .fulfilled)
    }
}
