/// Checks invariant 16 on the purchasing records, in constant memory.
///
/// The lists of open orders and of expected deliveries are derived from the orders. Each is compared with them by a sum
/// of hashes. The caller compares the orders' open units with `incoming`.
package struct PurchasingAudit {
    private var violations: [LedgerViolation] = []
    private var openOrders: UInt64 = 0
    private var deliveries: UInt64 = 0
    /// For each kind of numbered record, its counter less the number of records.
    private var uncounted: [UInt64: Int64] = [:]

    package init() {}

    package mutating func visit(_ record: PurchasingRecord, key: StoreRecordKey) {
        guard record.kind == key.kind else {
            return report("the record stored under \(key) has the wrong kind")
        }
        switch record {
        case .counter(let last): uncounted[key.place, default: 0] += Int64(last)
        case .supplier, .invoice: uncounted[UInt64(key.kind.rawValue), default: 0] -= 1
        case .order(let order):
            uncounted[UInt64(key.kind.rawValue), default: 0] -= 1
            visit(order, key: key)
        case .openOrder: openOrders &-= Self.hash(key.place)
        case .deliveries(let list):
            for delivery in list { deliveries &-= Self.hash(delivery.order, delivery.date) }
        case .name, .supplierItems, .reorderLimits, .orderCosts: break
        }
    }

    private mutating func visit(_ order: PurchaseOrder, key: StoreRecordKey) {
        if key != .purchaseOrder(order.id) { report("\(order.id) is stored under the key \(key)") }
        if order.isOpen { openOrders &+= Self.hash(key.place) }
        for line in order.lines {
            let terms = [
                line.ordered, line.surplus, line.received, line.rejected, line.cancelled, line.open,
                line.kept,
            ]
            if terms.contains(where: { $0 < 0 }) || !order.isOpen && line.open != 0 {
                report(
                    """
                    \(order.id), \(order.state), \(line.sku): \(line.ordered) ordered and \(line.surplus) surplus, but \
                    \(line.received) received, \(line.rejected) rejected, \(line.cancelled) cancelled and \(line.open) open
                    """
                )
            }
            if order.incoming(line) > 0 { deliveries &+= Self.hash(order.id, order.expected) }
        }
    }

    /// Runs the checks that need all records, and returns every violation found.
    package mutating func finish() -> [LedgerViolation] {
        if openOrders != 0 { report("the list of open purchase orders doesn't match the orders") }
        if deliveries != 0 { report("the expected dates don't match the purchase orders") }
        if uncounted.values.contains(where: { $0 != 0 }) {
            report("the number of suppliers, purchase orders or invoices doesn't match its counter")
        }
        return violations
    }

    private mutating func report(_ detail: String) {
        guard violations.count < LedgerLimits.violationsMax else { return }
        violations.append(LedgerViolation(invariant: 16, detail: detail))
    }

    private static func hash(_ order: PurchaseOrderID, _ date: CalendarDate?) -> UInt64 {
        hash(UInt64(order.number) << 32 | UInt64(date?.days ?? .max))
    }

    private static func hash(_ word: UInt64) -> UInt64 {
        var hash = MixHash()
        hash.add(word)
        return hash.value
    }
}
