/// The keys of the rows that applied entries have changed, in order and possibly with duplicates.
///
/// The caller reuses one value: it passes it to every `apply` of a batch and then empties it, which keeps the arrays'
/// capacity.
public struct LedgerChanges: Equatable, Sendable {
    /// Stock levels whose quantities or version changed.
    public var levels: [LevelKey] = []
    /// Items that were created or replaced.
    public var items: [ItemKey] = []
    /// Locations that were created or replaced.
    public var locations: [LocationKey] = []
    /// Offers that were created or replaced.
    public var offers: [LevelKey] = []
    /// Stores whose agent was registered, changed its epoch, connected or disconnected.
    public var stores: [LocationKey] = []
    /// Rows of access grants that changed.
    public var access: [StoreRecordKey] = []
    /// Whether the ledger's settings were set.
    public var hasSettings = false
    /// Recipients that were stored or erased, which the journal rows don't contain.
    package var recipients: [RecipientChange] = []
    /// Counts of the entries' outcomes, including refusals.
    public var tally = LedgerTally()

    public init() {}

    /// Whether no row changed; the tally is ignored.
    public var isEmpty: Bool {
        levels.isEmpty && items.isEmpty && locations.isEmpty && offers.isEmpty && access.isEmpty
            && stores.isEmpty && recipients.isEmpty && !hasSettings
    }

    /// Clears the keys and the tally, but keeps the arrays' capacity.
    public mutating func removeAll() {
        levels.removeAll(keepingCapacity: true)
        items.removeAll(keepingCapacity: true)
        locations.removeAll(keepingCapacity: true)
        offers.removeAll(keepingCapacity: true)
        access.removeAll(keepingCapacity: true)
        stores.removeAll(keepingCapacity: true)
        hasSettings = false
        if !recipients.isEmpty { recipients.removeAll() }
        tally.clear()
    }

    mutating func append(_ later: LedgerChanges) {
        levels += later.levels
        items += later.items
        locations += later.locations
        offers += later.offers
        access += later.access
        stores += later.stores
        hasSettings = hasSettings || later.hasSettings
        recipients += later.recipients
        tally.add(later.tally)
    }
}

/// A new order's recipient, or the erasure of an order's recipient.
package struct RecipientChange: Equatable, Sendable {
    package var order: ReservationID
    /// The recipient, or nil if it was erased.
    package var recipient: Recipient?

    package init(order: ReservationID, recipient: Recipient?) {
        self.order = order
        self.recipient = recipient
    }
}
