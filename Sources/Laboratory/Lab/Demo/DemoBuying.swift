import Ledger

/// The demo's suppliers, costs, minimums and purchase orders.
enum DemoBuying {
    private static let farm = SupplierID(unchecked: "planicie")
    private static let mill = SupplierID(unchecked: "tear")
    private static let wholesaler = SupplierID(unchecked: "cozinha")
    private static let cheese = SKU(unchecked: "sheep-cheese")
    private static let olives = SKU(unchecked: "green-olives")
    private static let sardines = SKU(unchecked: "sardines")
    private static let cloth = SKU(unchecked: "linen-cloth")
    private static let shirts = DemoGoods.all.filter { !$0.item.product.isEmpty }.map(\.item.sku)
    private static let stores = DemoCatalogue.shops.filter { $0.kind == .store }.map(\.id)

    /// The cost of every item, as a percentage of its price.
    private static let costShare: Int64 = 55

    static func cost(of quantity: Quantity, _ item: UpsertItem) -> Money {
        let measure = Measure(unit: item.unit, decimals: Int(item.decimals))
        return Money(
            amount: measure.total(of: quantity, at: item.price * costShare / 100),
            currency: item.currency
        )
    }

    /// The commands that create the suppliers, and set minimums that some stores have reached.
    static var setup: [Command] {
        let food = [
            SupplierItem(sku: cheese, code: "QS-25", packSize: 2_500, packCost: 3_420),
            SupplierItem(sku: olives, code: "AZ-5", packSize: 5_000, packCost: 2_445),
            SupplierItem(sku: sardines, code: "SA-50", packSize: 50, packCost: 11_550),
        ]
        var textiles = shirts.map { SupplierItem(sku: $0, packSize: 6, packCost: 19_470) }
        textiles.append(SupplierItem(sku: cloth, code: "L-150", packSize: 2_500, packCost: 25_425))
        let kitchenware = DemoCatalogue.products.map {
            SupplierItem(sku: $0.sku, packSize: 20, packCost: 20 * $0.price * costShare / 100)
        }
        let points = stores.flatMap { store in
            [
                ReorderPoint(sku: cheese, location: store, minimum: 5_000, maximum: 15_000),
                ReorderPoint(sku: sardines, location: store, minimum: 100, maximum: 400),
            ]
        }
        return [
            supplier(farm, "Sabores da Planície", leadDays: 3, items: food),
            supplier(mill, "Tear do Norte", leadDays: 10, items: textiles),
            supplier(wholesaler, "Cozinha & Mesa", leadDays: 2, items: kitchenware),
            .setReorderPoints(SetReorderPoints(points: points)),
        ]
    }

    /// Returns the commands that leave one order on its way with an invoice, and another as a draft.
    static func orders(on day: CalendarDate) -> [Command] {
        let lines = [
            InvoiceLine(sku: olives, quantity: 10_000, cost: 4_890, code: "AZ-5", packSize: 5_000),
            InvoiceLine(sku: sardines, quantity: 300, cost: 69_300, code: "SA-50", packSize: 50),
        ]
        let order = CreatePurchaseOrder(
            supplier: farm,
            location: stores[0],
            lines: lines.map { PurchaseLine(sku: $0.sku, quantity: $0.quantity) },
            isPlaced: true
        )
        let invoice = BookInvoice(
            key: InvoiceKey(unchecked: "planicie-118"),
            supplier: farm,
            location: order.location,
            order: PurchaseOrderID(number: 1),
            number: "118",
            issued: day,
            currency: "EUR",
            lines: lines
        )
        let draft = CreatePurchaseOrder(
            supplier: mill,
            location: DemoCatalogue.shops[4].id,
            lines: shirts.suffix(3).map { PurchaseLine(sku: $0, quantity: 12) }
        )
        return [.createPurchaseOrder(order), .bookInvoice(invoice), .createPurchaseOrder(draft)]
    }

    private static func supplier(
        _ id: SupplierID,
        _ name: String,
        leadDays: UInt32,
        items: [SupplierItem]
    ) -> Command {
        .setSupplier(
            SetSupplier(
                supplier: id,
                name: name,
                contact: "\(id.text)@example.com",
                currency: "EUR",
                leadDays: leadDays,
                tolerance: 5,
                items: items
            )
        )
    }
}
