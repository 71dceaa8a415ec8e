import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

/// Tests deliveries against PO1, an order of 20 teas and 10 cups with a tolerance of 10 %.
struct DeliveryTests {
    private static let id = PurchaseOrderID(number: 1)
    private static let supplier = SupplierID(unchecked: "leaf")
    private static let depot = LocationID(unchecked: "depot")
    private var shop = Shop.deli()

    init() {
        let terms = SetSupplier(
            supplier: Self.supplier,
            name: "Leaf & Co",
            currency: "EUR",
            leadDays: 2,
            tolerance: 10
        )
        shop.cluster.apply(.setSupplier(terms))
        order([(Shop.tea, 20), (Shop.cup, 10)])
    }

    private mutating func order(
        _ lines: [(SKU, Quantity)],
        at location: LocationID = Shop.location,
        isPlaced: Bool = true
    ) {
        let create = CreatePurchaseOrder(
            supplier: Self.supplier,
            location: location,
            lines: lines.map { PurchaseLine(sku: $0, quantity: $1, cost: 1_000) },
            isPlaced: isPlaced
        )
        atHeadOffice(.createPurchaseOrder(create))
    }

    private mutating func atHeadOffice(_ command: Command) {
        let outcome = shop.cluster.apply(command)
        #expect(!outcome.isRefusal)
        shop.settle()
    }

    private static func delivery(
        _ ok: Quantity,
        damaged: Quantity = 0,
        of sku: SKU = Shop.tea,
        against order: PurchaseOrderID = id,
        closes: Bool = false
    ) -> Command {
        let line = DeliveryLine(sku: sku, ok: ok, rejected: damaged)
        return .receivePurchase(
            ReceivePurchase(order: order, location: Shop.location, lines: [line], closes: closes)
        )
    }

    private mutating func mirroredNumbers() -> [UInt32] {
        shop.core.purchaseOrders(limit: 100).map(\.id.number)
    }

    /// Reconnects, and checks that the ledger arrives at the order that the offline agent showed.
    private mutating func expectLedgerToAgree(sourceLocation: SourceLocation = #_sourceLocation) {
        let shown = shop.core.purchaseOrder(Self.id)
        shop.reconnect()
        let booked = shop.cluster.state.journal.compactMap(\.purchaseOrder).last?.withoutCosts
        #expect(shown?.lines == booked?.lines, sourceLocation: sourceLocation)
        #expect(shown?.state == booked?.state, sourceLocation: sourceLocation)
        let mirrored = shop.core.purchaseOrder(Self.id)
        let expected = booked?.isExpected == true ? booked : nil
        #expect(mirrored == expected, sourceLocation: sourceLocation)
        shop.expectAgreement(sourceLocation: sourceLocation)
    }

    @Test mutating func `the mirror has only the store's expected orders, without costs`() {
        order([(Shop.tea, 5)], isPlaced: false)
        order([(Shop.tea, 5)], at: Self.depot)
        #expect(mirroredNumbers() == [1])
        let draft = PurchaseOrderID(number: 2)
        atHeadOffice(.updatePurchaseOrder(UpdatePurchaseOrder(order: draft, action: .place)))
        atHeadOffice(.updatePurchaseOrder(UpdatePurchaseOrder(order: Self.id, action: .cancel)))
        #expect(mirroredNumbers() == [2])
        let placed = shop.core.purchaseOrder(draft)
        #expect(placed?.supplierName == "Leaf & Co" && placed?.totalCost == nil)
    }

    @Test mutating func `a new download replaces the orders, and lists them by number`() {
        shop.cut()
        for _ in 2...11 { order([(Shop.tea, 5)]) }
        atHeadOffice(.updatePurchaseOrder(UpdatePurchaseOrder(order: Self.id, action: .cancel)))
        shop.handle([.feedLost(.compacted)])
        shop.reconnect()
        #expect(mirroredNumbers() == Array(2...11))
        let page = shop.core.purchaseOrders(after: PurchaseOrderID(number: 9), limit: 1)
        #expect(page.map(\.id.number) == [10] && page.first?.totalCost == nil)
    }

    @Test
    mutating func `an offline delivery survives a restart, is recorded once, and can be sold`() {
        shop.cut()
        let (request, allotted) = (shop.mint(), shop.stock().usableAllotment)
        let first = shop.submit(Self.delivery(12, damaged: 2), id: request)
        #expect(first.receipt?.lines.map(\.onHand) == [114])
        shop.restart()
        shop.cut()
        #expect(shop.submit(Self.delivery(12, damaged: 2), id: request) == first)
        #expect(shop.core.purchaseOrder(Self.id)?.lines.map(\.open) == [6, 10])
        #expect(shop.stock().unavailable == 2)
        #expect(shop.sell(allotted + 13).refusal?.reason == .insufficientStock)
        #expect(shop.sell(allotted + 12).receipt != nil)
        expectLedgerToAgree()
        #expect(shop.cluster.conflicts == [])
    }

    @Test
    mutating func `a second offline delivery may use only what the first left of the tolerance`() {
        shop.cut()
        shop.submit(Self.delivery(15))
        let refusal = shop.submit(Self.delivery(7, damaged: 1)).refusal
        #expect(refusal == .exceedsOrdered(Shop.tea, allowed: 7, .piece))
        #expect(shop.submit(Self.delivery(7)).receipt != nil)
        #expect(shop.core.purchaseOrder(Self.id)?.lines.map(\.surplus) == [2, 0])
        expectLedgerToAgree()
        #expect(shop.cluster.conflicts == [])
    }

    @Test mutating func `a short delivery that closes the order leaves nothing to receive`() {
        shop.cut()
        shop.submit(Self.delivery(15, closes: true))
        #expect(shop.submit(Self.delivery(1)).refusal == .purchaseOrderState(Self.id, .closed))
        #expect(shop.core.purchaseOrder(Self.id)?.lines.map(\.cancelled) == [5, 10])
        expectLedgerToAgree()
        #expect(shop.submit(Self.delivery(1)).refusal == .purchaseOrderNotFound(Self.id))
    }

    @Test mutating func `a delivery without lines receives what is still open`() {
        shop.cut()
        shop.submit(Self.delivery(15))
        let rest = ReceivePurchase(order: Self.id, location: Shop.location)
        #expect(shop.submit(.receivePurchase(rest)).receipt?.lines.map(\.quantity) == [5, 10])
        expectLedgerToAgree()
    }

    @Test mutating func `an invoice raises the limit, and cancelled units can still arrive`() {
        let invoice = BookInvoice(
            key: InvoiceKey(unchecked: "invoice-1"),
            supplier: Self.supplier,
            location: Shop.location,
            order: Self.id,
            currency: "EUR",
            lines: [InvoiceLine(sku: Shop.tea, quantity: 30, cost: 900)],
            isFinal: true
        )
        atHeadOffice(.bookInvoice(invoice))
        shop.cut()
        #expect(shop.core.purchaseOrder(Self.id)?.invoices == [invoice.key])
        #expect(shop.submit(Self.delivery(11, of: Shop.cup)).receipt != nil)
        #expect(shop.submit(Self.delivery(30)).receipt != nil)
        expectLedgerToAgree()
        #expect(shop.cluster.conflicts == [])
    }

    @Test mutating func `goods in hand are accepted beyond the order, with a conflict`() {
        shop.cut()
        let ham = Self.delivery(1_250, of: Shop.ham)
        #expect(shop.weigh(ham).refusal?.reason == .exceedsOrdered)
        let accepted = shop.submit(ham) { $0.isInHand = true }
        #expect(accepted.receipt?.lines.map(\.onHand) == [9_750])
        let unknown = SKU(unchecked: "UNKNOWN")
        let refused = shop.submit(Self.delivery(1, of: unknown)) { $0.isInHand = true }
        #expect(refused.refusal == .itemNotFound(unknown))
        expectLedgerToAgree()
        #expect(shop.cluster.conflicts.map(\.mismatch) == [.exceedsOrdered])
    }

    @Test mutating func `a delivery is booked although head office cancelled its order meanwhile`()
    {
        shop.cut()
        atHeadOffice(.updatePurchaseOrder(UpdatePurchaseOrder(order: Self.id, action: .cancel)))
        #expect(shop.submit(Self.delivery(15)).receipt != nil)
        shop.reconnect()
        #expect(shop.level().onHand == 115 && mirroredNumbers() == [])
        #expect(shop.cluster.conflicts.map(\.mismatch) == [.purchaseOrderState])
        shop.expectAgreement()
    }

    @Test mutating func `weighed goods are received against their order`() {
        order([(Shop.ham, 2_500)])
        let delivery = Self.delivery(2_610, of: Shop.ham, against: PurchaseOrderID(number: 2))
        #expect(shop.weigh(delivery).receipt != nil)
        shop.expectHam(11_110)
    }

    @Test mutating func `a delivery for another location is refused`() {
        let delivery = ReceivePurchase(order: Self.id, location: Self.depot)
        #expect(shop.submit(.receivePurchase(delivery)).refusal == .purchaseOrderNotFound(Self.id))
    }
}
