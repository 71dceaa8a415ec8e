package import AgentCore
package import Ledger

extension FeedRow {
    /// Extracts the part of a journal row that concerns `location`, or returns nil if no part does.
    ///
    /// `name` resolves a level's key to its item and location.
    package init?(
        _ row: JournalRow,
        at location: LocationID,
        name: (LevelKey) -> (sku: SKU, location: LocationID)?
    ) {
        self.init(position: row.position, logTime: row.logTime)
        if case .fact(let trace, actor: _, outcome: _) = row.cause,
            trace.mark.location == location
        {
            fact = trace.mark
        }
        for movement in row.movements {
            guard let named = name(movement.key), named.location == location else { continue }
            levels.append(
                LevelView(sku: named.sku, location: location, level: movement.after)
            )
        }
        isCount = row.kind == .count && !levels.isEmpty
        isReportOfMissing = row.kind == .reportMissing && !levels.isEmpty
        if row.kind == .reserve, !levels.isEmpty {
            replacedHold = row.document.flatMap { ReservationID($0.text) }
        }
        if row.outcome?.isRefusal == false, let sku = row.editedSKU {
            (editedItem, changesUnit) = (sku, row.kind == .changeUnit)
        }
        if let offer = row.offer, offer.location == location { self.offer = offer }
        if let reservation = row.reservation, reservation.concerns(location) {
            self.reservation = reservation
        }
        if let transfer = row.transfer, [transfer.from, transfer.to].contains(location) {
            self.transfer = transfer
        }
        switch row.outcome {
        case .allotments(let epoch, let views)? where row.document?.text == location.text:
            allotments = Allotments(
                epoch: epoch,
                views: views,
                isRecall: row.kind == .recallAllotment
            )
        case .store(let agent)? where agent.location == location: store = agent
        case .purchaseOrder(let order)? where order.location == location: purchaseOrder = order
        case .erased(let orders)?: erasedOrders = orders
        default: break
        }
        if isEmpty { return nil }
    }
}
