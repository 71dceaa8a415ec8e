import Ledger

/// The fact that a request would create, before it is recorded.
struct FactPlan: Sendable {
    struct Line: Sendable {
        let sku: SKU
        /// The quantity that appears on the till's receipt.
        let quantity: Quantity
        /// The units taken from the allotment, or a negative number for units gained.
        var allotmentUsed: Quantity = 0
        /// The unit price that only the receipt shows, because the fact has no prices.
        var price: Money?
        /// The amount that the receipt shows for a line of an order, if that isn't what the fact charges for it.
        var worth: Int64?
    }

    var command: Command
    var lines: [Line]
    /// The unit price of each line, or an empty array if any line has no price.
    var prices: [Money] = []
    /// The total of each line if a sale or a hand-over has worked them out, or else an empty array.
    var totals: [Int64] = []
    /// The items of an order whose rest the fact cancels.
    var released: [SKU] = []
    var sale: SaleID?
    /// The time at which the goods moved, or nil if that is now.
    var time: LogTime?
    /// For a return or an exchange, the return.
    var returned: ReturnGoods?
    var detail: TillReceipt.Detail?
    /// For a sale or a shipment, the lines that the allotment doesn't cover.
    var shortages: [Shortage] = []

    /// For a shipment, the lines that the store's stock doesn't cover.
    var missing: [Shortage] = []

    /// The items whose stock the fact changes.
    var items: [SKU] { lines.map(\.sku) + released }

    var isSale: Bool { if case .sell = command { true } else { false } }
    /// Whether the fact gives an allotment back, in which case its lines already state the units.
    var isReturnOfAllotment: Bool { if case .returnAllotment = command { true } else { false } }
}

/// The result of planning a till's request: a plan, or a refusal.
enum Planned: Sendable {
    case accept(FactPlan)
    case refuse(Refusal)
}

extension Refusal {
    static func malformed(_ field: String, _ description: String) -> Refusal {
        .malformed(FieldViolation(field: field, description: description))
    }
}

/// Lines merged by SKU, because a fact must not name an item twice.
struct MergedItems: Sendable {
    private(set) var lines: [(sku: SKU, quantity: Quantity)] = []
    /// The item whose merged quantity overflowed, if any.
    private(set) var overflow: SKU?

    init(_ pairs: [(sku: SKU, quantity: Quantity)]) {
        var indexes: [SKU: Int] = [:]
        for (sku, quantity) in pairs {
            guard let slot = indexes[sku] else {
                indexes[sku] = lines.count
                lines.append((sku, quantity))
                continue
            }
            let (sum, isOver) = lines[slot].quantity.addingReportingOverflow(quantity)
            guard !isOver else {
                overflow = sku
                return
            }
            lines[slot].quantity = sum
        }
    }

    init(_ lines: [StockLine]) { self.init(lines.map { ($0.sku, $0.quantity) }) }
    init(_ lines: [ItemLine]) { self.init(lines.map { ($0.sku, $0.quantity) }) }

    func stock(at location: LocationID) -> [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: location, quantity: $0.quantity) }
    }

    var items: [ItemLine] { lines.map { ItemLine(sku: $0.sku, quantity: $0.quantity) } }
}
