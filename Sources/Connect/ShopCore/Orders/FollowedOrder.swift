import Ledger

/// An order that is open, or that the shop and the ledger don't agree on yet.
struct FollowedOrder: Sendable {
    /// The next thing to do about an order.
    enum Move {
        /// Send a command; the ledger has `booking` and `units` once it accepts that.
        case submit(
            Command,
            booking: OrderRecord.Booking? = nil,
            units: [String: ShopQuantity]? = nil
        )
        case report(OrderReport.End)
        /// Nothing can be done until one side changes.
        case wait
        case finish(ShopOrder.Status)
    }

    private static let missedShipment =
        "the shop has shipped it and then cancelled it: "
        + "hand it over in the ledger if its goods have left, or else cancel it there"

    var record: OrderRecord
    /// The order as it was last read, or nil until the first read after a start.
    var order: ShopOrder?
    /// For a deleted order, the time until which a booking whose answer was lost may still arrive.
    var deletedUntil: LogTime?
    /// Why the ledger refused the refunds, which are then left out so that the goods are still booked.
    var refundRefusal: String?
    var hasReported = false

    /// Compares the order with the ledger's, and returns the next move, with any problem that an operator must solve.
    mutating func decide(
        _ order: ShopOrder,
        in channel: Channel,
        _ view: LedgerView,
        _ stock: inout StockLeft,
        revision: UInt64,
        at now: LogTime
    ) -> (Move, problem: String?) {
        if let defect = order.defect { return (.wait, defect) }
        let existing = view.orders[channel.reservation(ofOrder: order.number)]
        if existing == nil, let end = record.lastEnd, end == .shipped || end == order.status {
            return (.finish(end), nil)
        }
        if let deletedUntil, existing?.state != .confirmed {
            guard now >= deletedUntil else { return (.wait, nil) }
            return (.finish(existing?.hasHandedOver == true ? .shipped : .cancelled), nil)
        }
        var stated = order
        if order.status == .cancelled, order.wasShipped, record.handedOver == 0,
            record.lastEnd == nil
        {
            // The shipment was never read, so the units stay reserved until a person says whether they have left.
            if existing?.state == .confirmed { return (.wait, Self.missedShipment) }
            if existing == nil { stated.status = .open }
        }
        let statement = Statement(stated, in: channel, view)
        if order.status != .cancelled, let problem = existing.flatMap(statement.replacement) {
            return (.wait, problem)
        }
        record.soldLines = order.lines
            .filter { !$0.ids.isEmpty && $0.sku.map(statement.leftOut.contains) != true }
            .map { OrderRecord.SoldLine(ids: $0.ids, sku: $0.sku) }
        let problem = (order.status == .cancelled ? nil : statement.problem) ?? refundRefusal
        let booking = OrderRecord.Booking(
            digest: digest(
                of: ["\(record.digest)", "\(refundRefusal == nil)"] + statement.leftOut
            ),
            revision: max(revision, (existing?.booking?.revision ?? 0) + 1)
        )
        var command: BookPaidOrder {
            var command = statement.command(revision: booking.revision, revising: existing, &stock)
            statement.addMoney(
                to: &command,
                revising: existing,
                // The shop no longer shows the money of a deleted or archived order, which doesn't undo it.
                withdrawing: deletedUntil == nil && !order.isArchived ? record : nil,
                onlyRises: refundRefusal != nil
            )
            return command
        }
        // The revisions differ if the cluster was restored from a backup.
        let isBooked =
            record.booking?.digest == booking.digest
            && record.booking?.revision == existing?.booking?.revision
        let units = order.units().filter { !statement.leftOut.contains($0.key) }
        if !isBooked, existing != nil || !statement.goods.isEmpty {
            // A revision doesn't bring back an order that staff have cancelled.
            let isSure = existing?.state != .released || existing?.booking?.lines == []
            return (
                .submit(.bookPaidOrder(command), booking: booking, units: isSure ? units : nil),
                problem
            )
        }

        record.booked = units
        if let existing, let dispute = dispute(order, with: existing) { return (.wait, dispute) }
        // The cancellation waits for a store, whose till may still hand the goods over.
        if order.status == .cancelled, existing?.state == .confirmed { return (.wait, problem) }
        if let existing, order.status != .cancelled, !statement.goods.isEmpty {
            let isCancelled = existing.state != .confirmed && !existing.hasHandedOver
            if isCancelled { record.booked = [:] }
            switch (order.status, existing.state == .confirmed) {
            case (.shipped, true):
                guard existing.lines.contains(where: { $0.open > 0 }) else {
                    return (.wait, "it is shipped, but its units aren't reserved: move them")
                }
                return (.submit(.fulfill(Fulfill(reservation: existing.id))), problem)
            case (.shipped, false) where isCancelled:
                // The goods have left after all. Stating no lines makes the next revision add them all again.
                var cancellation = command
                cancellation.isCancelled = true
                return (.submit(.bookPaidOrder(cancellation)), problem)
            case (.open, false) where statement.leftOut.isEmpty:
                guard !hasReported else {
                    return (.wait, "it has ended in the ledger, but the shop keeps it open")
                }
                return (.report(isCancelled ? .cancelled : .shipped), problem)
            default: break
            }
        }
        return (problem == nil && order.status != .open ? .finish(order.status) : .wait, problem)
    }

    /// Returns a disagreement on whether goods have left, which only a person can settle.
    private mutating func dispute(_ order: ShopOrder, with existing: Reservation) -> String? {
        let handedOver = existing.lines.reduce(0) { $0 + $1.fulfilled }
        if existing.state == .fulfilled || order.status == .open && !hasReported {
            record.handedOver = handedOver
        }
        if order.status == .shipped, handedOver < record.handedOver {
            return "the shop has it as shipped, but its hand-over was voided in the ledger: "
                + "hand it over again, or correct it in the shop"
        }
        guard order.status == .cancelled, deletedUntil == nil,
            existing.lines.contains(where: { $0.fulfilled > $0.returned })
        else { return nil }
        return "the shop has cancelled it, but its goods were handed over: "
            + "book their return, or skip the order"
    }
}

extension Reservation {
    fileprivate var hasHandedOver: Bool { lines.contains { $0.fulfilled > 0 } }
}
