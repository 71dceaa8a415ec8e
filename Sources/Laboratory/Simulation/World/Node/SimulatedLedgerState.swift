import Ledger
import LedgerMachine

/// The digest of a ledger exactly after the entry at a position.
struct DigestMark: Equatable, Sendable {
    let position: Position
    let digest: UInt64
}

/// A simulated database transaction, which stores only the position at which it ended and no rows.
///
/// The rows are rebuilt from an earlier snapshot and the committed log. That is sound because the simulation checks at
/// every entry that equal positions have equal digests.
struct PersistedPoint: Equatable, Sendable {
    var position = Position(0)
    var term: UInt64 = 0
    var membership: [UInt8] = []
}

/// A simulated node's in-memory ledger, which records its digest after each entry.
///
/// The digest is a sum over rows, so each change subtracts the old row and adds the new one.
struct SimulatedLedgerState: ReplicaState {
    typealias Failure = Never

    private(set) var rows = InMemoryLedgerState()
    private var added = LedgerDigester()
    private var removed = LedgerDigester()
    private var marks: [DigestMark] = []
    private var lastMarked = Position(0)
    private var expired: [Reservation] = []

    init() {}

    var header: LedgerHeader {
        get { rows.header }
        set {
            if newValue.position != rows.header.position { mark() }
            rows.header = newValue
        }
    }

    /// Records the current digest, once the entry at the header's position is completely applied.
    mutating func mark() {
        guard rows.header.position > lastMarked else { return }
        lastMarked = rows.header.position
        marks.append(DigestMark(position: lastMarked, digest: digest.combined))
    }

    /// Returns the digests recorded since the last call.
    mutating func takeMarks() -> [DigestMark] {
        defer { marks.removeAll(keepingCapacity: true) }
        return marks
    }

    /// Returns the holds that have expired since the last call.
    mutating func takeExpired() -> [Reservation] {
        guard !expired.isEmpty else { return [] }
        defer { expired.removeAll(keepingCapacity: true) }
        return expired
    }

    var hasLeftDueHolds: Bool { earliestExpiry.map { $0 <= header.logTime } ?? false }

    var digest: LedgerDigest {
        var sum = added
        sum.visit(rows.header)
        var digest = sum.finalize()
        let gone = removed.finalize()
        digest.items &-= gone.items
        digest.locations &-= gone.locations
        digest.levels &-= gone.levels
        digest.reservations &-= gone.reservations
        digest.offers &-= gone.offers
        digest.sales &-= gone.sales
        digest.transfers &-= gone.transfers
        digest.stores &-= gone.stores
        return digest
    }

    mutating func seal(term: UInt64, membership: [UInt8]) -> PersistedPoint {
        PersistedPoint(position: rows.header.position, term: term, membership: membership)
    }

    func levels(ofItem key: ItemKey) -> [(key: LevelKey, level: StockLevel)] {
        rows.levels(ofItem: key)
    }
}

// MARK: - Rows

extension SimulatedLedgerState {
    func itemKey(_ sku: SKU) -> ItemKey? { rows.itemKey(sku) }
    func lastHolder(of code: ItemCode) -> ItemKey? { rows.lastHolder(of: code) }
    func item(_ key: ItemKey) -> Item? { rows.item(key) }

    mutating func setItem(_ item: Item, key: ItemKey) {
        if let old = rows.item(key) { removed.visit(old, key: key) }
        added.visit(item, key: key)
        rows.setItem(item, key: key)
    }

    func locationKey(_ id: LocationID) -> LocationKey? { rows.locationKey(id) }
    func location(_ key: LocationKey) -> Location? { rows.location(key) }

    mutating func setLocation(_ location: Location, key: LocationKey) {
        if let old = rows.location(key) { removed.visit(old, key: key) }
        added.visit(location, key: key)
        rows.setLocation(location, key: key)
    }

    func level(_ key: LevelKey) -> StockLevel { rows.level(key) }

    mutating func setLevel(_ level: StockLevel, key: LevelKey) {
        removed.visit(rows.level(key), key: key)
        added.visit(level, key: key)
        rows.setLevel(level, key: key)
    }

    var hasMeasuredItems: Bool { rows.hasMeasuredItems }

    func measure(of sku: SKU) -> Measure { rows.measure(of: sku) }

    var renames: Renames { rows.renames }

    func journalRow(_ sequence: UInt64) -> JournalRow? { rows.journalRow(sequence) }

    func journalRows(moving level: LevelKey, limit: Int) -> [JournalRow] {
        rows.journalRows(moving: level, limit: limit)
    }

    func hasLevels(item: ItemKey) -> Bool { rows.hasLevels(item: item) }

    func openDocuments() -> OpenDocuments { rows.openDocuments() }

    func holdsStock(item: ItemKey, besides ignored: Set<LevelKey>) -> Bool {
        rows.holdsStock(item: item, besides: ignored)
    }

    func holdsStock(location: LocationKey, besides ignored: Set<LevelKey>) -> Bool {
        rows.holdsStock(location: location, besides: ignored)
    }

    func onlineLocations(limit: Int) -> [OnlineLocation] { rows.onlineLocations(limit: limit) }

    func offer(_ key: LevelKey) -> Offer? { rows.offer(key) }

    mutating func setOffer(_ offer: Offer, key: LevelKey) {
        if let old = rows.offer(key) { removed.visit(old, key: key) }
        added.visit(offer, key: key)
        rows.setOffer(offer, key: key)
    }

    func sale(_ id: SaleID) -> Sale? { rows.sale(id) }
    mutating func createSale(_ id: SaleID) { rows.createSale(id) }

    /// Updates a sale, which is part of the digest only once goods have been returned from it.
    mutating func setSale(_ sale: Sale) {
        if let old = rows.sale(sale.id), old.version > 1 { removed.visit(old) }
        added.visit(sale)
        rows.setSale(sale)
    }

    func transfer(_ id: TransferID) -> Transfer? { rows.transfer(id) }

    mutating func setTransfer(_ transfer: Transfer) {
        if let old = rows.transfer(transfer.id) { removed.visit(old) }
        added.visit(transfer)
        rows.setTransfer(transfer)
    }

    func storeRecord(_ key: StoreRecordKey) -> StoreRecord? { rows.storeRecord(key) }

    mutating func setStoreRecord(_ record: StoreRecord?, key: StoreRecordKey) {
        if let old = rows.storeRecord(key) { removed.visit(old, key: key) }
        if let record { added.visit(record, key: key) }
        rows.setStoreRecord(record, key: key)
    }

    func promises(at level: LevelKey, reserved: Quantity, limit: Int) -> [Reservation] {
        rows.promises(at: level, reserved: reserved, limit: limit)
    }

    func orders(numbered number: Reference) -> [ReservationID] { rows.orders(numbered: number) }

    func reservation(_ id: ReservationID) -> Reservation? { rows.reservation(id) }

    mutating func setReservation(_ reservation: Reservation, previous: Reservation?) {
        if let previous { removed.visit(previous) }
        if reservation.state == .expired { expired.append(reservation) }
        added.visit(reservation)
        rows.setReservation(reservation, previous: previous)
    }

    func nextExpired(at time: LogTime) -> Reservation? { rows.nextExpired(at: time) }
    var earliestExpiry: LogTime? { rows.earliestExpiry }
    func openHolds(of owner: Owner) -> Int { rows.openHolds(of: owner) }

    func rememberedAnswer(_ id: RequestID) -> RememberedAnswer? {
        rows.rememberedAnswer(id)
    }

    mutating func append(_ row: JournalRow) {
        added.visit(row)
        rows.append(row)
    }
}

// MARK: - Recipients

extension SimulatedLedgerState {
    mutating func setRecipient(_ recipient: Recipient, of order: ReservationID) {
        rows.setRecipient(recipient, of: order)
    }

    mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID) {
        rows.adoptRecipient(recipient, of: order)
    }

    mutating func closeRecipient(of order: ReservationID, at time: LogTime?) {
        rows.closeRecipient(of: order, at: time)
    }

    mutating func eraseRecipient(of order: ReservationID) { rows.eraseRecipient(of: order) }
}
