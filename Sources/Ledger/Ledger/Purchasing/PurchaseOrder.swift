/// Identifies a purchase order by a number that the ledger assigns, counting from 1.
///
/// Its text, such as `PO123`, is short enough for the order field of an electronic invoice.
public struct PurchaseOrderID: Hashable, Comparable, Sendable, LosslessStringConvertible {
    public let number: UInt32
    public init(number: UInt32) { self.number = number }

    /// Parses text like `PO123`, or returns nil unless it is in exactly that form.
    public init?(_ description: String) {
        guard let number = UInt32(description.dropFirst(2)), number > 0 else { return nil }
        self.number = number
        guard self.description == description else { return nil }
    }

    public var description: String { "PO\(number)" }
    public static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// An order of goods from one supplier for one location.
///
/// While the order is expected, the open units of its lines count as `incoming` at the location.
public struct PurchaseOrder: Equatable, Sendable {
    public enum State: UInt8, CaseIterable, Sendable {
        /// The order is being prepared, and doesn't count as incoming.
        case draft = 1
        /// The order was placed, and nothing has arrived.
        case ordered = 2
        case partlyReceived = 3
        /// Goods have arrived, and no more are expected.
        case closed = 4
        /// The order ended before anything arrived.
        case cancelled = 5
    }

    public var id: PurchaseOrderID
    public var supplier: SupplierID
    /// The supplier's name when the order was created.
    public var supplierName: String
    public var location: LocationID
    public var state = State.draft
    /// The ISO 4217 code of the currency of the lines' costs.
    public var currency: String
    /// The percentage by which a delivery may exceed the ordered quantity.
    public var tolerance: UInt32 = 0
    /// The day on which the goods should arrive, which only a draft may lack.
    public var expected: CalendarDate?
    public var note = ""
    /// One line for each item.
    public var lines: [PurchaseOrderLine] = []
    /// The invoices that were booked against the order, oldest first.
    public var invoices: [InvoiceKey] = []
    public var created: LogTime
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64 = 0

    public init(
        id: PurchaseOrderID,
        supplier: SupplierID,
        supplierName: String,
        location: LocationID,
        currency: String,
        created: LogTime
    ) {
        self.id = id
        self.supplier = supplier
        self.supplierName = supplierName
        self.location = location
        self.currency = currency
        self.created = created
    }

    /// Whether the order is a draft or is expected.
    public var isOpen: Bool { state == .draft || isExpected }
    /// Whether the order was placed, and some of its goods have yet to arrive.
    public var isExpected: Bool { state == .ordered || state == .partlyReceived }

    /// The sum of the lines' costs as they were ordered, or nil if no line has a cost.
    public var totalCost: Int64? {
        let costs = lines.compactMap(\.cost)
        return costs.isEmpty ? nil : costs.reduce(0, &+)
    }

    /// The order as callers see it who may not see costs.
    public var withoutCosts: PurchaseOrder {
        var order = self
        for index in lines.indices {
            order.lines[index].cost = nil
            order.lines[index].invoicedCost = 0
            order.lines[index].dueCost = 0
        }
        return order
    }

    /// Returns the largest quantity that may still be received for a line without exceeding the tolerance.
    public func receivable(_ line: PurchaseOrderLine) -> Quantity {
        let allowance = line.ordered.share(Int64(tolerance), of: 100, rounding: .towardZero)
        return max(line.open, max(line.ordered + allowance, line.invoiced) - line.kept)
    }

    /// Returns the line with the index that it has in a later version, or nil if it was added since.
    func line(at index: Int) -> PurchaseOrderLine? { index < lines.count ? lines[index] : nil }

    /// Returns the units of a line that count as `incoming`.
    package func incoming(_ line: PurchaseOrderLine) -> Quantity { isExpected ? line.open : 0 }
}

extension PurchaseOrder {
    /// What one line of a delivery did to its order.
    package struct Arrival {
        package let line: DeliveryLine
        /// The index of the item among the order's lines.
        let index: Int
        /// The most that could arrive without exceeding the tolerance.
        package let allowed: Quantity
        /// The total cost of the units before ``FeatureVersion/fourthRelease``, or nil if it is unknown.
        let cost: Int64?

        package var units: Quantity { line.ok + line.rejected }
    }

    /// Books a delivery even beyond the tolerance, so the caller decides by the result whether to keep the change.
    ///
    /// A delivery without lines brings everything that is open. The ledger and the stores' agents both use this.
    @discardableResult
    package mutating func receive(_ delivery: ReceivePurchase) -> [Arrival] {
        let delivered =
            delivery.lines.isEmpty
            ? lines.filter { $0.open > 0 }.map { DeliveryLine(sku: $0.sku, ok: $0.open) }
            : delivery.lines
        let indices = lineIndices(of: delivered.map(\.sku))
        let arrivals = zip(delivered, indices).map { line, index in
            let allowed = receivable(lines[index])
            let cost = lines[index].deliver(ok: line.ok, rejected: line.rejected)
            return Arrival(line: line, index: index, allowed: allowed, cost: cost)
        }
        if delivery.closes { end() }
        settleState()
        return arrivals
    }
}

/// The quantities and costs of one item in a purchase order.
///
/// Invariant: ordered + surplus = received + rejected + cancelled + open, and no term is negative.
public struct PurchaseOrderLine: Equatable, Sendable {
    public var sku: SKU
    /// The item's unit and decimal places, which say how to read the quantities.
    public var measure = Measure.piece
    /// The quantity that was ordered, which is 0 for an item that came or was invoiced without being ordered.
    public var ordered: Quantity
    /// The quantity beyond `ordered` that has arrived or was invoiced.
    public var surplus: Quantity = 0
    /// The quantity that arrived in sellable condition.
    public var received: Quantity = 0
    /// The quantity that arrived damaged.
    public var rejected: Quantity = 0
    /// The part of the quantity that arrived which went back to the supplier.
    public var returned: Quantity = 0
    /// The quantity that is not expected any more.
    public var cancelled: Quantity = 0
    /// The total cost of the ordered quantity in minor units, or nil if it is unknown.
    public var cost: Int64? { didSet { costFraction = 0 } }
    /// The ten-thousandths of a minor unit, from −5,000 to 5,000, by which the cost differs from the rounded `cost`.
    public var costFraction: Int64 = 0
    /// The quantity on the order's invoices.
    public var invoiced: Quantity = 0
    /// The total cost of the invoiced quantity, in minor units.
    public var invoicedCost: Int64 = 0
    /// The part of `invoicedCost` that belongs to units that have not arrived.
    public var dueCost: Int64 = 0

    public init(sku: SKU, ordered: Quantity, cost: Int64? = nil) {
        self.sku = sku
        self.ordered = ordered
        self.cost = cost
    }

    /// The total cost in ten-thousandths of a minor unit, or nil if it is unknown.
    public var exactCost: Int128? {
        cost.map { Int128($0) * Int128(SupplierItem.fractionsPerMinorUnit) + Int128(costFraction) }
    }

    public var arrived: Quantity { received + rejected }
    /// The quantity that has arrived, and was not returned.
    public var kept: Quantity { arrived - returned }
    /// The quantity that invoices have announced, and that has not arrived.
    var announced: Quantity { max(0, invoiced - arrived) }
    /// The quantity that has neither arrived nor been cancelled.
    public var open: Quantity { ordered + surplus - arrived - cancelled }
}

extension PurchaseOrderLine {
    /// Raises the open quantity to at least `quantity`, first by restoring cancelled units and then as surplus.
    mutating func expect(_ quantity: Quantity) {
        let missing = max(0, quantity - open)
        let restored = min(missing, cancelled)
        cancelled -= restored
        surplus += missing - restored
    }

    /// Books a delivery, and returns its cost for older feature versions, which have no ``OrderCosts``.
    ///
    /// Invoiced units cost exactly what their invoices say, however they are split over deliveries. Other units take
    /// the invoices' average, or the order's cost while there is no invoice.
    mutating func deliver(ok: Quantity, rejected damaged: Quantity) -> Int64? {
        let (before, units) = (arrived, ok + damaged)
        expect(units)
        received += ok
        rejected += damaged
        guard invoiced > 0 else {
            return cost.map {
                $0.cost(of: arrived, per: ordered) - $0.cost(of: before, per: ordered)
            }
        }
        let due = max(0, invoiced - before)
        let share = dueCost.cost(of: min(units, due), per: due)
        dueCost -= share
        return share + invoicedCost.cost(of: max(0, units - due), per: invoiced)
    }

    /// Adds a line of an invoice.
    mutating func bill(_ quantity: Quantity, cost: Int64) {
        invoiced += quantity
        invoicedCost += cost
        dueCost += cost.cost(of: max(0, min(quantity, invoiced - arrived)), per: quantity)
    }
}

extension JournalRow {
    /// The purchase order that the row created or changed, in its state after the row.
    public var purchaseOrder: PurchaseOrder? {
        if case .purchaseOrder(let order)? = outcome { order } else { nil }
    }
}

extension Outcome {
    /// The outcome without the costs of purchase orders, as the journal shows it.
    package var withoutCosts: Outcome {
        switch self {
        case .purchaseOrder(let order): .purchaseOrder(order.withoutCosts)
        case .batch(let outcomes): .batch(outcomes.map(\.withoutCosts))
        default: self
        }
    }
}
