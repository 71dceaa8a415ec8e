import AgentCore
import AgentTesting
import Ledger
import Testing

/// Tests that the agent's allotment follows the stock on the shelf, and the cluster's recalls.
@Suite struct ShelfTests {
    private static let reason = Reference(unchecked: "TEST")
    private static let transfer = TransferID(unchecked: "out")
    private var shop = Shop()

    /// Starts with ten cups, of which eight are allotted, and a hundred teas.
    init() {
        shop.cluster.featureVersion = .newest
        shop.pass(5_000)
    }

    private static func cups(_ quantity: Quantity) -> [StockLine] {
        [Shop.line(quantity, Shop.cup)]
    }

    private mutating func atHeadOffice(_ command: Command) {
        #expect(!shop.cluster.apply(command).isRefusal)
        shop.settle()
    }

    private mutating func recallCups() {
        let all = ItemLine(sku: Shop.cup, quantity: LedgerLimits.quantityMax)
        atHeadOffice(.recallAllotment(RecallAllotment(location: Shop.location, lines: [all])))
    }

    private static func count(_ counted: Quantity, book: Quantity) -> Command {
        .count(
            Count(lines: [
                CountLine(sku: Shop.cup, location: Shop.location, counted: counted, book: book)
            ])
        )
    }

    private func refusal(requested: Quantity, available: Quantity) -> Refusal {
        .insufficientStock([
            Shortage(
                sku: Shop.cup,
                location: Shop.location,
                requested: requested,
                available: available
            )
        ])
    }

    @Test
    mutating func `an agent doesn't refill a recalled allotment until the refill delay has passed`()
    {
        recallCups()
        #expect(shop.level(Shop.cup).allotted == 0)
        let sale = shop.sell(1, Shop.cup)
        #expect(sale.receipt != nil && shop.level(Shop.cup).allotted == 0)
        shop.pass(2_900)
        #expect(shop.level(Shop.cup).allotted == 0)
        shop.pass(100)
        #expect(shop.level(Shop.cup).allotted == 8)
        shop.expectAgreement()
    }

    @Test(
        arguments: [(count(0, book: 10), 0), (.adjust(Adjust(lines: cups(-7), reason: reason)), 3)]
            as [(Command, Quantity)]
    )
    mutating func `an allotment shrinks when head office reduces the store's stock`(
        loss: Command,
        left: Quantity
    ) {
        atHeadOffice(loss)
        #expect(shop.level(Shop.cup).allotted == left && shop.cluster.conflicts.isEmpty)
        let sale = shop.sell(5, Shop.cup)
        #expect(sale.refusal == refusal(requested: 5, available: left))
        shop.expectAgreement()
    }

    @Test
    mutating func
        `a grant that races with an offline sale of goods in hand is returned as far as it exceeds the stock`()
        throws
    {
        atHeadOffice(.receive(Receive(lines: Self.cups(8))))
        _ = shop.begin(.sell(Sell(lines: Self.cups(10))))
        let grant = try #require(shop.calls.last)
        shop.cut()
        _ = shop.cluster.answer(grant.payload)
        shop.submit(.sell(Sell(lines: Self.cups(10)))) { $0.isInHand = true }
        shop.reconnect()
        #expect(shop.level(Shop.cup).onHand == 8 && shop.level(Shop.cup).allotted == 8)
        #expect(shop.cluster.conflicts.isEmpty && shop.core.counts.conflicts == 0)
    }

    @Test mutating func `a new online share reduces the agent's allotment immediately`() {
        let settings = StoreSettings(onlineShare: 50)
        atHeadOffice(
            .registerStore(
                RegisterStore(
                    location: Shop.location,
                    instance: shop.core.head.instance,
                    settings: settings
                )
            )
        )
        #expect(shop.level(Shop.cup).allotted == 5)
    }

    @Test
    mutating func
        `an archived item can't be received, and is sold only if the customer has it in hand`()
    {
        atHeadOffice(Self.count(0, book: 10))
        atHeadOffice(.upsertItem(UpsertItem(sku: Shop.cup, title: "Cup", state: .archived)))
        let (sale, receipt) = (
            shop.sell(1, Shop.cup), shop.submit(.receive(Receive(lines: Self.cups(1))))
        )
        #expect(
            sale.refusal == .itemArchived(Shop.cup) && receipt.refusal == .itemArchived(Shop.cup)
        )
        let inHand = shop.submit(.sell(Sell(lines: Self.cups(1)))) { $0.isInHand = true }
        #expect(inHand.receipt?.lines.map(\.overdrawn) == [1])
    }

    @Test(arguments: [Location.State.draining, .closed])
    mutating func `a draining store only sells, and a closed one neither sells nor receives`(
        state: Location.State
    ) {
        let place = Location(
            id: Shop.location,
            name: "shop",
            kind: .store,
            priority: 0,
            sellsOnline: true,
            state: state,
            version: 2
        )
        shop.handle([.described(place)])
        let (sale, receipt) = (
            shop.sell(10, Shop.cup), shop.submit(.receive(Receive(lines: Self.cups(1))))
        )
        #expect(sale.refusal == (state == .closed ? .locationClosed(Shop.location) : nil))
        #expect(receipt.refusal == .locationClosed(Shop.location))
    }

    @Test(arguments: [true, false])
    mutating func `a store can't ship more than its stock, unless the goods are in hand`(
        isConnected: Bool
    ) {
        let lines = { [ItemLine(sku: Shop.cup, quantity: $0)] }
        let depot = LocationID(unchecked: "depot")
        atHeadOffice(
            .createTransfer(
                CreateTransfer(
                    transfer: Self.transfer,
                    from: Shop.location,
                    to: depot,
                    lines: lines(40)
                )
            )
        )
        if !isConnected { shop.cut() }
        let all = shop.submit(.shipTransfer(ShipTransfer(transfer: Self.transfer)))
        #expect(all.refusal == refusal(requested: 40, available: 10))
        let part = shop.submit(
            .shipTransfer(ShipTransfer(transfer: Self.transfer, lines: lines(10)))
        )
        #expect(part.receipt?.lines.map(\.onHand) == [0])
        let rest = shop.submit(.shipTransfer(ShipTransfer(transfer: Self.transfer))) {
            $0.isInHand = true
        }
        #expect(rest.receipt?.lines.map(\.onHand) == [-30])
    }

    @Test mutating func `an order picked up offline stops counting as reserved at the store`() {
        let id = ReservationID(unchecked: "order")
        let owner = Owner(kind: .customer, reference: Self.reason)
        atHeadOffice(
            .reserve(
                Reserve(
                    reservation: id,
                    owner: owner,
                    lines: Self.cups(2),
                    ttl: LedgerLimits.ttlMax
                )
            )
        )
        shop.cut()
        shop.submit(.fulfill(Fulfill(reservation: id)))
        let stock = shop.stock(Shop.cup)
        #expect((stock.onHand, stock.reserved, stock.usableAllotment) == (8, 0, 8))
    }

    @Test mutating func `a sale right after a count at head office opens no conflict`() {
        atHeadOffice(Self.count(9, book: 10))
        shop.sell(1, Shop.cup)
        #expect(shop.level(Shop.cup).onHand == 8 && shop.cluster.conflicts.isEmpty)
    }

    @Test(arguments: [true, false])
    mutating func `an offline count opens a conflict only if a node has moved the stock meanwhile`(
        isSoldAtNode: Bool
    ) throws {
        shop.cut()
        let agent = try #require(shop.cluster.agent(Shop.location))
        atHeadOffice(
            .disconnectStore(
                DisconnectStore(
                    location: Shop.location,
                    expectedVersion: agent.version,
                    knownThrough: agent.knownThrough
                )
            )
        )
        if isSoldAtNode { atHeadOffice(.sell(Sell(lines: Self.cups(2)))) }
        shop.submit(Self.count(8, book: 10)) { $0.countStep = .part }
        shop.sell(1, Shop.cup)
        shop.submit(Self.count(8, book: 10)) { $0.countStep = .book }
        shop.reconnect()
        #expect(shop.level(Shop.cup).onHand == (isSoldAtNode ? 5 : 7))
        #expect(shop.cluster.conflicts.map(\.quantity) == (isSoldAtNode ? [2] : []))
    }

    @Test mutating func `a loss that both head office and the till have counted is booked once`() {
        shop.submit(Self.count(8, book: 10)) { $0.countStep = .part }
        atHeadOffice(Self.count(8, book: 10))
        let stale = shop.submit(Self.count(8, book: 10)) { $0.countStep = .book }
        #expect(stale.refusal?.reason == .countOutdated)
        let fresh = shop.submit(Self.count(8, book: 8)) { $0.countStep = .book }
        #expect(fresh.receipt != nil && shop.level(Shop.cup).onHand == 8)
    }

    /// One of ten cups is marked as damaged, and then nine good ones are counted.
    @Test(arguments: [0, 1, 3] as [Quantity], [true, false])
    mutating func `a count with damaged units leaves the good ones for sale`(
        damaged: Quantity,
        inParts: Bool
    ) {
        shop.submit(.markUnavailable(MarkUnavailable(lines: Self.cups(1), reason: Self.reason)))
        let count = Self.count(9 + damaged, book: 10)
        shop.submit(count) {
            $0.damaged = [ItemLine(sku: Shop.cup, quantity: damaged)]
            $0.countStep = inParts ? .part : nil
        }
        if inParts { shop.submit(count) { $0.countStep = .book } }
        #expect(
            shop.level(Shop.cup).onHand == 9 + damaged
                && shop.level(Shop.cup).unavailable == damaged
        )
        shop.expectAgreement()
    }
}
