/// The storage interface through which the rules read and write the ledger's rows.
///
/// A read sees all earlier writes. Writes never fail. A read throws if the disk fails, and then the node halts instead
/// of refusing the request. Retired documents (see ``Retention``) are not found.
public protocol LedgerRows {
    associatedtype Failure: Error

    var header: LedgerHeader { get set }

    /// Returns the item that has `sku` as its SKU or as an alias.
    mutating func itemKey(_ sku: SKU) throws(Failure) -> ItemKey?
    /// Returns the item that has the barcode; if no item has it, the result may be the item that had it last.
    mutating func lastHolder(of code: ItemCode) throws(Failure) -> ItemKey?
    mutating func item(_ key: ItemKey) throws(Failure) -> Item?
    mutating func itemState(_ key: ItemKey) throws(Failure) -> Item.State?
    mutating func setItem(_ item: Item, key: ItemKey)
    /// Whether any item may be measured, so that a ledger of pieces skips all work for measured items.
    var hasMeasuredItems: Bool { get }
    /// Returns the item's measure from memory, which is ``Measure/piece`` for an unknown item.
    func measure(of sku: SKU) -> Measure
    /// The items whose SKU or unit has been changed.
    var renames: Renames { get }

    mutating func locationKey(_ id: LocationID) throws(Failure) -> LocationKey?
    mutating func location(_ key: LocationKey) throws(Failure) -> Location?
    mutating func locationState(_ key: LocationKey) throws(Failure) -> Location.State?
    mutating func setLocation(_ location: Location, key: LocationKey)
    /// Returns the first `limit` ACTIVE locations that sell online, in the order in which orders are placed at them.
    mutating func onlineLocations(limit: Int) throws(Failure) -> [OnlineLocation]

    /// Returns the stock level, which is all zeros with version 0 if it was never written.
    mutating func level(_ key: LevelKey) throws(Failure) -> StockLevel
    /// Returns the stock level, or nil if it can't supply an online order, even by a backorder or after a recall.
    mutating func levelToPlace(_ key: LevelKey) throws(Failure) -> StockLevel?
    mutating func setLevel(_ level: StockLevel, key: LevelKey)
    /// Whether any level of the item was ever written.
    mutating func hasLevels(item: ItemKey) throws(Failure) -> Bool
    /// Whether any of the item's levels outside `ignored` has a non-zero bucket.
    mutating func holdsStock(item: ItemKey, besides ignored: Set<LevelKey>) throws(Failure) -> Bool
    mutating func holdsStock(
        location: LocationKey,
        besides ignored: Set<LevelKey>
    ) throws(Failure) -> Bool

    mutating func offer(_ key: LevelKey) throws(Failure) -> Offer?
    mutating func setOffer(_ offer: Offer, key: LevelKey)

    mutating func reservation(_ id: ReservationID) throws(Failure) -> Reservation?
    /// Stores a reservation, and updates the expiry order and the owner's count of open holds.
    ///
    /// `previous` is the version that was read before, or nil for a new reservation. The next journal row must contain
    /// the reservation, unless it is a hold that another hold replaces.
    mutating func setReservation(_ reservation: Reservation, previous: Reservation?)
    /// Returns the ids of the orders that were confirmed with this number, in any order.
    ///
    /// The result may include retired orders, whose ids other reservations may have taken since.
    mutating func orders(numbered number: Reference) throws(Failure) -> [ReservationID]
    /// Returns the number of HELD or CONFIRMED reservations that the owner has.
    mutating func openHolds(of owner: Owner) throws(Failure) -> Int

    /// Stores a new order's recipient outside all digests, replacing anything that is stored under the order's id.
    ///
    /// The rules never read recipients, so their results don't depend on which ones a node has erased.
    mutating func setRecipient(_ recipient: Recipient, of order: ReservationID)
    /// Stores the recipient of an order from an older feature version, unless it is already stored or erased.
    mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID)
    /// Records when an order with a recipient closed, from which time the recipient's retention period counts.
    ///
    /// The time is nil if the order has opened again.
    mutating func closeRecipient(of order: ReservationID, at time: LogTime?)
    /// Erases an order's recipient, and remembers the erasure even if no recipient is stored yet.
    mutating func eraseRecipient(of order: ReservationID)

    /// Returns a sale, which is read from the journal row that created it unless goods have been returned since.
    mutating func sale(_ id: SaleID) throws(Failure) -> Sale?
    /// Announces that the next journal row creates the sale with this id.
    mutating func createSale(_ id: SaleID)
    /// Stores a sale after a return; the sale must have been read before, and the next journal row must contain it.
    mutating func setSale(_ sale: Sale)

    mutating func transfer(_ id: TransferID) throws(Failure) -> Transfer?
    /// Stores a transfer that is new or was read before; the next journal row must contain it.
    mutating func setTransfer(_ transfer: Transfer)
    /// Returns the documents that may be open; the first call may be slow, so only rare commands use it.
    mutating func openDocuments() throws(Failure) -> OpenDocuments

    mutating func storeRecord(_ key: StoreRecordKey) throws(Failure) -> StoreRecord?
    /// Stores a record that is new or was read before, or deletes it if `record` is nil.
    mutating func setStoreRecord(_ record: StoreRecord?, key: StoreRecordKey)
    /// Returns up to `limit` open reservations that hold units of a level, newest first.
    ///
    /// The search goes backwards through the journal's `reserve` rows that moved the level. It stops once `reserved`
    /// units are accounted for, or after `promiseRowsMax` rows.
    mutating func promises(
        at level: LevelKey,
        reserved: Quantity,
        limit: Int
    ) throws(Failure) -> [Reservation]
    /// Returns the first `limit` reservations of ``allPromises(at:)`` that are in `state`.
    mutating func promises(
        at level: LevelKey,
        in state: Reservation.State,
        limit: Int
    ) throws(Failure) -> [Reservation]

    /// Returns a row of the journal; one from before the retention horizon may or may not be found.
    mutating func journalRow(_ sequence: UInt64) throws(Failure) -> JournalRow?
    /// Returns the newest `limit` journal rows that moved a level, of which those before the horizon may be missing.
    mutating func journalRows(moving level: LevelKey, limit: Int) throws(Failure) -> [JournalRow]

    /// Appends a row to the journal, and remembers the answer if a request caused the row.
    ///
    /// It throws because it may read the records that the row refers to.
    mutating func append(_ row: JournalRow) throws(Failure)
}

/// Default implementations that read whole rows; a state may override them with cheaper ones.
extension LedgerRows {
    /// Returns the item's state, or nil if the item doesn't exist.
    public mutating func itemState(_ key: ItemKey) throws(Failure) -> Item.State? {
        try item(key)?.state
    }

    /// Returns the location's state, or nil if the location doesn't exist.
    public mutating func locationState(_ key: LocationKey) throws(Failure) -> Location.State? {
        try location(key)?.state
    }

    /// Reads the stock level, and returns it only if it could supply an online order.
    public mutating func levelToPlace(_ key: LevelKey) throws(Failure) -> StockLevel? {
        try level(key).ifPlaceable
    }

    /// Whether any level of the item has a bucket that is not zero.
    public mutating func holdsStock(item: ItemKey) throws(Failure) -> Bool {
        try holdsStock(item: item, besides: [])
    }

    /// Whether any level of the location has a bucket that is not zero.
    public mutating func holdsStock(location: LocationKey) throws(Failure) -> Bool {
        try holdsStock(location: location, besides: [])
    }
}

/// By default, a state retains no recipients, which is safe because the rules never read them.
extension LedgerRows {
    public mutating func setRecipient(_ recipient: Recipient, of order: ReservationID) {}
    public mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID) {}
    public mutating func closeRecipient(of order: ReservationID, at time: LogTime?) {}
    public mutating func eraseRecipient(of order: ReservationID) {}
}
