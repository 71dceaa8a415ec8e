package import Ledger

/// One row of the journal that concerns a location, as its agent follows it.
package struct FeedRow: Equatable, Sendable {
    /// The position of the log entry that produced the row.
    package var position: Position
    package var logTime: LogTime
    /// The fact that the row records, if it is one of this location's facts.
    package var fact: FactMark?
    /// The location's levels that changed, with their values after the change.
    package var levels: [LevelView] = []
    /// Whether a stock count changed the levels.
    package var isCount = false
    /// The item that was created or edited.
    package var editedItem: SKU?
    /// The location's offer after this row.
    package var offer: Offer?
    /// The reservation after this row, if it names the location.
    package var reservation: Reservation?
    /// The orders whose recipients this row erases, at any location.
    package var erasedOrders: [ReservationID] = []
    /// The transfer after this row, if it is from or to the location.
    package var transfer: Transfer?
    /// The purchase order after this row, if it is for the location.
    package var purchaseOrder: PurchaseOrder?
    /// The location's allotments after this row.
    package var allotments: Allotments?
    /// The ledger's record of the location's agent after this row.
    package var store: StoreAgent?

    /// A location's allotments in one epoch.
    package struct Allotments: Equatable, Sendable {
        package var epoch: UInt32
        package var views: [AllotmentView]
        /// Whether this row recalls some of the allotted units.
        package var isRecall: Bool
        package init(epoch: UInt32, views: [AllotmentView], isRecall: Bool) {
            self.epoch = epoch
            self.views = views
            self.isRecall = isRecall
        }
    }

    /// Creates an empty row.
    package init(position: Position, logTime: LogTime) {
        self.position = position
        self.logTime = logTime
    }

    /// Whether the row reports no change.
    package var isEmpty: Bool {
        self == FeedRow(position: position, logTime: logTime)
    }
}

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
        if row.outcome?.isRefusal == false, row.kind == .upsertItem, let document = row.document {
            editedItem = SKU(document.text)
        }
        if let offer = row.offer, offer.location == location { self.offer = offer }
        if let reservation = row.reservation,
            reservation.lines.contains(where: { $0.location == location })
        {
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
