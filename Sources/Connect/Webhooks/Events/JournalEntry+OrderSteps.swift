import CLIOutput
import Ledger
import LedgerClient

/// Names what a row of the journal did to its order.
extension JournalEntry {
    /// The order, if this row's kind doesn't say what happened to it, and only a comparison with its earlier state does.
    ///
    /// For example, a release may cancel units, only begin to wait for a store, or leave a request with nothing to wait
    /// for, which confirms it.
    var routedOrder: Reservation? {
        let kinds = ["FULFILL", "RELEASE", "MOVE_ORDER", "DECIDE_ORDER", "REPORT_MISSING"]
        return order?.routing != nil && kinds.contains(kind) || isOf(.reviseOrder) ? order : nil
    }

    /// Returns the types of the row's order events; `before` is the ``routedOrder`` before this row, if it is known.
    func orderEventTypes(since before: Reservation?) -> [EventType] {
        guard let order else { return [] }
        let steps = routedOrder?.steps(since: before)
        switch kind {
        case "CONFIRM": return [order.state == .requested ? .orderRequested : .orderConfirmed]
        case "BOOK_PAID_ORDER":
            return [order.state == .released ? .orderCancelled : .orderConfirmed]
                + moneyEventTypes(isPaid: !order.payments.isEmpty)
        case "REVISE_ORDER":
            return [.orderRevised] + (steps ?? []).filter { $0 == .orderCancelled }
                + moneyEventTypes(isPaid: !orderPayment.isEmpty)
        case "TAKE_BACK_PAYMENT": return [.orderTakenBack]
        case "MARK_PAID": return [.orderPaid]
        case "FULFILL":
            // One hand-over can also take the payment, and cancel the units that stay on the shelf.
            let cancelsRest =
                steps?.contains(.orderCancelled)
                ?? movements.contains { $0.change.reserved < $0.change.onHand }
            return (fact?.payment == nil ? [] : [.orderPaid]) + [.orderFulfilled]
                + (cancelsRest ? [.orderCancelled] : [])
        case "RETURN" where isVoid: return [.orderReopened]
        case "RETURN": return [.orderReturned] + (orderRefund.isEmpty ? [] : [.orderRefunded])
        case "REFUND_ORDER": return [.orderRefunded]
        case "WAIVE_BALANCE": return [.orderUpdated]
        // An emptied cart is released too, but it never was an order.
        case "RELEASE" where steps == nil: return order.wasConfirmed ? [.orderCancelled] : []
        default: return steps.map { $0.isEmpty ? [.orderUpdated] : $0 } ?? []
        }
    }

    /// Returns the events for the money that came with another shop's order.
    private func moneyEventTypes(isPaid: Bool) -> [EventType] {
        (isPaid ? [.orderPaid] : []) + (orderRefund.isEmpty ? [] : [.orderRefunded])
    }
}

extension Reservation {
    fileprivate var wasConfirmed: Bool {
        state == .confirmed || orderReference != nil || terms != nil
    }

    /// Returns what has happened since an earlier state; without that state, only the order's end can be named.
    fileprivate func steps(since before: Reservation?) -> [EventType] {
        if state == .released, routing?.lastStep == .declined { return [.orderDeclined] }
        guard let before else { return state == .released ? [.orderCancelled] : [] }
        let candidates: [(type: EventType, applies: Bool)] = [
            (.orderCancelled, releasedUnits > before.releasedUnits),
            (.orderMoved, routing?.lastStep == .moved && placedUnits != before.placedUnits),
            (.orderConfirmed, before.state == .requested && state == .confirmed),
            (.orderAtRisk, missingUnitCount > before.missingUnitCount),
        ]
        return candidates.filter(\.applies).map(\.type)
    }

    private var releasedUnits: Quantity { lines.reduce(0) { $0 + $1.released } }

    private var missingUnitCount: Quantity { missingUnits.reduce(0) { $0 + $1.quantity } }

    private var placedUnits: [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.requested) }
    }
}
