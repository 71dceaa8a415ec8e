/// Selects purchase orders by their state.
public enum PurchaseOrderFilter: String, CaseIterable, Sendable {
    /// Drafts and expected orders.
    case open
    case draft
    /// Orders that are placed or partly received.
    case expected
    /// Orders that are closed or cancelled.
    case closed
    case all

    public func selects(_ order: PurchaseOrder) -> Bool {
        switch self {
        case .open: order.isOpen
        case .draft: order.state == .draft
        case .expected: order.isExpected
        case .closed: !order.isOpen
        case .all: true
        }
    }
}

/// A supplier's item, with what a list shows beside it.
public struct ListedSupplierItem: Equatable, Sendable {
    public var supplier: SupplierID
    /// The currency of the pack's cost.
    public var currency: String
    public var item: SupplierItem
    public var title: String
    public var measure: Measure

    public init(
        supplier: SupplierID,
        currency: String,
        item: SupplierItem,
        title: String,
        measure: Measure
    ) {
        self.supplier = supplier
        self.currency = currency
        self.item = item
        self.title = title
        self.measure = measure
    }
}

/// A reorder point, with the title and the measure of its item.
public struct ListedReorderPoint: Equatable, Sendable {
    public var point: ReorderPoint
    public var title: String
    public var measure: Measure

    public init(point: ReorderPoint, title: String, measure: Measure) {
        self.point = point
        self.title = title
        self.measure = measure
    }
}
