import Ledger
import Testing

extension SupplierID {
    static let farm = SupplierID(unchecked: "farm")
    static let mill = SupplierID(unchecked: "mill")
}

extension PurchaseOrderID {
    static let one = PurchaseOrderID(number: 1)
    static let two = PurchaseOrderID(number: 2)
}

extension Command {
    static func buy(
        _ quantity: Quantity,
        _ sku: SKU = .apple,
        cost: Int64? = nil,
        expected: CalendarDate? = nil,
        isPlaced: Bool = true
    ) -> Command {
        CreatePurchaseOrder(
            supplier: .farm,
            location: .north,
            lines: [PurchaseLine(sku: sku, quantity: quantity, cost: cost)],
            expected: expected,
            isPlaced: isPlaced
        ).command
    }

    static func act(
        _ action: UpdatePurchaseOrder.Action,
        on order: PurchaseOrderID = .one
    ) -> Command {
        UpdatePurchaseOrder(order: order, action: action).command
    }

    static func deliver(
        _ ok: Quantity,
        _ sku: SKU = .apple,
        rejected: Quantity = 0,
        closes: Bool = false
    ) -> Command {
        let line = DeliveryLine(sku: sku, ok: ok, rejected: rejected)
        return ReceivePurchase(order: .one, location: .north, lines: [line], closes: closes).command
    }
}

extension BookInvoice {
    init(_ key: String, order: PurchaseOrderID? = .one, _ lines: InvoiceLine...) {
        self.init(
            key: InvoiceKey(unchecked: key),
            supplier: .farm,
            location: .north,
            order: order,
            currency: "EUR",
            lines: lines
        )
    }
}

extension Scene {
    /// Returns the shop with a supplier that delivers in 3 days, within 10 percent, and sells 12 apples for 100 cents.
    static func buying() -> Scene {
        var scene = Scene.shop()
        let apples = SupplierItem(sku: .apple, code: "A 12", packSize: 12, packCost: 100)
        scene.run(
            SetSupplier(
                supplier: .farm,
                name: "Farm",
                currency: "EUR",
                leadDays: 3,
                tolerance: 10,
                items: [apples]
            ).command
        )
        return scene
    }

    func purchase(_ id: PurchaseOrderID = .one) throws -> PurchaseOrder {
        var state = state
        let order = state.purchaseOrder(id)
        return try #require(order)
    }

    /// Returns ordered, surplus, received, rejected, cancelled and open of one line of the first order.
    func terms(ofLine index: Int = 0) throws -> [Quantity] {
        let line = try purchase().lines[index]
        return [
            line.ordered, line.surplus, line.received, line.rejected, line.cancelled, line.open,
        ]
    }

    func expectedDate(_ sku: SKU = .apple) throws -> CalendarDate? {
        var state = state
        return state.expectedDate(at: try key(sku))
    }

    var supplierItems: [SupplierItem] {
        state.storeRecords(.supplierItems).flatMap { _, record -> [SupplierItem] in
            if case .purchasing(.supplierItems(let items)) = record { items } else { [] }
        }
    }

    /// Expects that a command is refused for this reason, and changes no record.
    mutating func expectRefused(
        _ command: Command,
        _ refusal: Refusal,
        at location: SourceLocation = #_sourceLocation
    ) {
        func records() -> [StoreRecord] {
            StoreRecordKey.Kind.allCases.flatMap { state.storeRecords($0) }.map(\.record)
        }
        let before = records()
        #expect(send(command).outcome == .refused(refusal), sourceLocation: location)
        #expect(records() == before, sourceLocation: location)
    }
}
