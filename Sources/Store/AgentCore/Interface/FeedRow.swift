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
    /// Whether a report of missing goods changed the levels.
    package var isReportOfMissing = false
    /// The item that was created or edited.
    package var editedItem: SKU?
    /// Whether that edit changed the item's unit, which ``levels`` then have already.
    package var changesUnit = false
    /// The location's offer after this row.
    package var offer: Offer?
    /// The reservation after this row, if it names the location or has moved away from it.
    package var reservation: Reservation?
    /// The hold that a new one has replaced, which gets no row of its own.
    package var replacedHold: ReservationID?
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
