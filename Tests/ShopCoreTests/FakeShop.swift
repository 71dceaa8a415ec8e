import Ledger
import ShopCore

/// A web shop in memory, whose orders can become visible later than their effect on its stock.
struct FakeShop {
    enum Writing: CaseIterable { case compareAndSet, overwrite, addDifference }

    var writing = Writing.compareAndSet
    var products: [String: ShopProduct] = [:]
    /// The orders as they really are.
    private(set) var orders: [String: ShopOrder] = [:]
    /// The orders as a read finds them, and the numbers of their changes in the order of their appearance.
    private var visible: [String: ShopOrder] = [:]
    private var changes: [String] = []
    private var hidden: [String: LogTime] = [:]
    private var revision: UInt64 = 0
    var refusesReports = false
    var ignoresWrites = false

    func stock(_ sku: String) -> Int { Int(products[sku]?.stock?.quantity(of: .piece) ?? -999) }

    /// The units that customers can order: the number, less what the shop holds for orders that it hasn't subtracted.
    func free(_ sku: String) -> Int {
        orders.values.reduce(stock(sku)) {
            $0 - $1.count(of: sku) + $1.count(of: sku, subtracted: true)
        }
    }

    /// Places or changes an order, or deletes it.
    ///
    /// The stock follows at once, and reads do from `time` on.
    mutating func set(_ number: String, to order: ShopOrder?, visibleAt time: LogTime? = nil) {
        let before = orders[number]
        for sku in Set(((before?.lines ?? []) + (order?.lines ?? [])).compactMap(\.sku)) {
            let change = (before?.subtracted(sku) ?? .zero) - (order?.subtracted(sku) ?? .zero)
            let stock = products[sku]?.stock.map { $0 + change }
            products[sku]?.stock = stock
        }
        revision += 1
        orders[number] = order
        orders[number]?.revision = revision
        if let time { hidden[number] = min(time, hidden[number] ?? time) } else { show(number) }
    }

    mutating func edit(
        _ number: String,
        visibleAt time: LogTime? = nil,
        _ change: (inout ShopOrder) -> Void
    ) {
        guard var order = orders[number] else { return }
        change(&order)
        set(number, to: order, visibleAt: time)
    }

    /// Makes an order visible without listing it among the changes, as a wrong timestamp does.
    mutating func setUnnoticed(_ order: ShopOrder) {
        set(order.number, to: order)
        changes.removeLast()
    }

    mutating func advance(to now: LogTime) {
        for number in hidden.filter({ $0.value <= now }).keys.sorted() { show(number) }
    }

    private mutating func show(_ number: String) {
        (visible[number], hidden[number]) = (orders[number], nil)
        changes.append(number)
    }

    /// A cursor is the count of changes that were read; in a read of the open orders, the last number follows it.
    func orders(after cursor: String?) -> OrderPage {
        let parts = (cursor ?? "\(changes.count)/").split(
            separator: "/",
            omittingEmptySubsequences: false
        )
        let count = Int(parts[0]) ?? 0
        if parts.count == 2 {
            let open = visible.values.filter { $0.status == .open && $0.number > parts[1] }
                .sorted { $0.number < $1.number }
            let cursor = open.count > 3 ? "\(count)/\(open[2].number)" : "\(count)"
            return OrderPage(orders: Array(open.prefix(3)), cursor: cursor, hasMore: open.count > 3)
        }
        let end = min(changes.count, count + 3)
        let page = orders(numbered: Set(changes[max(0, count - 2)..<end]).sorted())
        return OrderPage(orders: page, cursor: "\(end)", hasMore: end < changes.count)
    }

    func orders(numbered numbers: [String]) -> [ShopOrder] { numbers.compactMap { visible[$0] } }

    func products(page: String?) -> ProductPage {
        let skus = products.keys.filter { $0 > page ?? "" }.sorted()
        return ProductPage(
            products: skus.prefix(200).compactMap { products[$0] },
            next: skus.count > 200 ? skus[199] : nil
        )
    }

    mutating func write(_ write: ProductWrite) -> ProductWrite.Result {
        guard var product = products[write.product.sku] else { return .outdated }
        if let stock = write.stock, let read = write.product.stock, let present = product.stock {
            if writing == .compareAndSet, read != present { return .outdated }
            product.stock = writing == .addDifference ? present + stock - read : stock
        }
        product.price = write.price ?? product.price
        if !ignoresWrites { products[product.sku] = product }
        return .written
    }

    mutating func report(_ report: OrderReport) {
        guard orders[report.number]?.status == .open else { return }
        edit(report.number) { $0.status = report.end == .shipped ? .shipped : .cancelled }
    }
}

extension ShopOrder {
    init(_ number: String, _ lines: Line..., status: Status = .open) {
        self.init(number: number, revision: 0, status: status, currency: "EUR", lines: lines)
    }

    fileprivate func subtracted(_ sku: String, orHeld: Bool = false) -> ShopQuantity {
        var units = ShopQuantity.zero
        for line in lines where line.sku == sku && status != .cancelled {
            if orHeld || line.isSubtracted || status == .shipped { units += line.quantity }
        }
        return units
    }

    func count(of sku: String, subtracted onlySubtracted: Bool = false) -> Int {
        Int(subtracted(sku, orHeld: !onlySubtracted).quantity(of: .piece) ?? 0)
    }
}

extension ShopOrder.Line {
    static func line(
        _ sku: String?,
        _ count: Int,
        total: Int64? = nil,
        isSubtracted: Bool = true
    ) -> Self {
        Self(
            sku: sku,
            quantity: ShopQuantity(whole: count),
            total: total ?? 100 * Int64(count),
            isSubtracted: isSubtracted
        )
    }
}
