/// Receives every row of a ledger, for example to compute a digest or run an audit.
///
/// The order is: items, locations, levels, offers, reservations, sales, transfers, store records, the journal in
/// sequence, and the header. Retired documents and journal rows before the horizon are omitted.
public protocol LedgerVisitor {
    mutating func visit(_ item: Item, key: ItemKey)
    mutating func visit(_ location: Location, key: LocationKey)
    /// Receives a stock level; levels that were never written may be omitted.
    mutating func visit(_ level: StockLevel, key: LevelKey)
    mutating func visit(_ offer: Offer, key: LevelKey)
    /// Receives a reservation, whether it is open or closed.
    mutating func visit(_ reservation: Reservation)
    /// Receives a sale that has had a return; other sales exist only as journal rows.
    mutating func visit(_ sale: Sale)
    /// Receives a transfer, whether it is open or closed.
    mutating func visit(_ transfer: Transfer)
    mutating func visit(_ record: StoreRecord, key: StoreRecordKey)
    mutating func visit(_ row: JournalRow)
    mutating func visit(_ header: LedgerHeader)
}
