/// An in-memory ledger for tests and simulation; it is a value type, so copying it takes a snapshot.
///
/// Dictionary order never affects its results, because every iteration is sorted by key.
public struct InMemoryLedgerState: LedgerState, Sendable {
    public typealias Failure = Never

    private struct StoredReservation: Sendable {
        var reservation: Reservation
        /// The reservation's number in creation order, counted from 1.
        let creation: UInt64
        /// The time of the journal row that contains this version of the reservation, or nil if no row does.
        var carriedAt: LogTime?
    }

    public var header = LedgerHeader()

    private var itemKeys: [SKU: ItemKey] = [:]
    private var measures = Measures()
    public private(set) var renames = Renames()
    private var holders: [ItemCode: ItemKey] = [:]
    private var items: [Item] = []
    private var locationKeys: [LocationID: LocationKey] = [:]
    private var locations: [Location] = []
    private var levels: [LevelKey: StockLevel] = [:]
    private var reservations: [ReservationID: StoredReservation] = [:]
    private var creations: UInt64 = 0
    private var expiries = ExpiryQueue()
    private var openHoldCounts: [Owner: Int] = [:]
    /// The journal's rows; the row with sequence number n is at index n − 1.
    public private(set) var journal: [JournalRow] = []
    /// The index in `journal` of each request's answer.
    private var answeredAt: [RequestID: Int] = [:]
    private var numberedOrders: [Reference: [ReservationID]] = [:]
    private var offers: [LevelKey: Offer] = [:]
    private var transfers: [TransferID: (transfer: Transfer, time: LogTime)] = [:]
    /// The index in `journal` of the row that created each sale.
    private var soldAt: [SaleID: Int] = [:]
    /// The sales that have had a return, each with the time of its last change.
    private var changedSales: [SaleID: (sale: Sale, time: LogTime)] = [:]
    private var storeRecords: [StoreRecordKey: StoreRecord] = [:]
    /// The recipient of each order; a value of nil is the tombstone of an erased recipient.
    var recipients: [ReservationID: Recipient?] = [:]
    var closeTimes: [ReservationID: LogTime] = [:]

    public init() {}

    public func itemKey(_ sku: SKU) -> ItemKey? { itemKeys[sku] }

    public func lastHolder(of code: ItemCode) -> ItemKey? { holders[code] }

    public func item(_ key: ItemKey) -> Item? {
        let index = Int(key.rawValue) - 1
        return items.indices.contains(index) ? items[index] : nil
    }

    /// Creates an item under the next key, or replaces the one with this key.
    public mutating func setItem(_ item: Item, key: ItemKey) {
        for code in item.lookupCodes { holders[code] = key }
        measures.note(item)
        renames.note(item)
        itemKeys[item.sku] = key
        for alias in item.aliases { itemKeys[alias] = key }
        let index = Int(key.rawValue) - 1
        precondition((0...items.count).contains(index), "item keys are assigned without gaps")
        if index == items.count {
            items.append(item)
        } else {
            precondition(items[index].firstSKU == item.firstSKU, "a first SKU never changes")
            items[index] = item
        }
    }

    public var hasMeasuredItems: Bool { !measures.isEmpty }

    public func measure(of sku: SKU) -> Measure { measures[sku] }

    public func hasLevels(item: ItemKey) -> Bool { levels.contains { $0.key.item == item } }

    public func openDocuments() -> OpenDocuments {
        var documents = OpenDocuments()
        for stored in transfers.values { documents.note(stored.transfer) }
        for record in storeRecords.values { documents.note(record) }
        return documents
    }

    public func locationKey(_ id: LocationID) -> LocationKey? { locationKeys[id] }

    public func location(_ key: LocationKey) -> Location? {
        let index = Int(key.rawValue) - 1
        return locations.indices.contains(index) ? locations[index] : nil
    }

    /// Creates a location under the next key, or replaces the one with this key.
    public mutating func setLocation(_ location: Location, key: LocationKey) {
        let index = Int(key.rawValue) - 1
        precondition(
            (0...locations.count).contains(index),
            "location keys are assigned without gaps"
        )
        if index == locations.count {
            locations.append(location)
            locationKeys[location.id] = key
        } else {
            precondition(locations[index].id == location.id, "a location's id never changes")
            locations[index] = location
        }
    }

    public func onlineLocations(limit: Int) -> [OnlineLocation] {
        let online = locations.enumerated().compactMap { index, location in
            OnlineLocation(location, key: LocationKey(UInt32(index + 1)))
        }
        return Array(online.sorted(by: OnlineLocation.isTriedBefore).prefix(limit))
    }

    public func level(_ key: LevelKey) -> StockLevel { levels[key] ?? StockLevel() }

    public mutating func setLevel(_ level: StockLevel, key: LevelKey) { levels[key] = level }

    /// Returns every level of the item that was ever written, sorted by key.
    public func levels(ofItem key: ItemKey) -> [(key: LevelKey, level: StockLevel)] {
        levels.filter { $0.key.item == key }.sorted { $0.key < $1.key }
            .map { (key: $0.key, level: $0.value) }
    }

    /// Whether any of the item's levels outside `ignored` has a non-zero bucket.
    public func holdsStock(item: ItemKey, besides ignored: Set<LevelKey>) -> Bool {
        levels.contains {
            $0.key.item == item && $0.value.holdsStock && !ignored.contains($0.key)
        }
    }

    /// Whether any of the location's levels outside `ignored` has a non-zero bucket.
    public func holdsStock(location: LocationKey, besides ignored: Set<LevelKey>) -> Bool {
        levels.contains {
            $0.key.location == location && $0.value.holdsStock && !ignored.contains($0.key)
        }
    }

    /// Returns the reservation, or nil if it doesn't exist or is retired.
    public func reservation(_ id: ReservationID) -> Reservation? {
        guard let stored = reservations[id] else { return nil }
        let found = stored.reservation
        return isRetired(.reservation(found), stored.carriedAt ?? found.takenAt) ? nil : found
    }

    private var horizon: LogTime {
        guard case .retention(let retention)? = storeRecords[.retention] else {
            return LogTime(microseconds: 0)
        }
        return retention.horizon
    }

    private func isRetired(_ document: Document, _ changed: LogTime) -> Bool {
        document.isRetired(changed: changed, horizon: horizon)
    }

    /// Stores a reservation, and updates the expiry queue and the owner's count of open holds.
    public mutating func setReservation(_ reservation: Reservation, previous: Reservation?) {
        precondition(
            self.reservation(reservation.id) == previous,
            "`previous` must equal the stored reservation"
        )
        if previous == nil { creations += 1 }
        let creation = previous.flatMap { reservations[$0.id]?.creation } ?? creations
        reservations[reservation.id] =
            StoredReservation(reservation: reservation, creation: creation)
        let opened = (reservation.isOpen ? 1 : 0) - (previous?.isOpen == true ? 1 : 0)
        if opened != 0 { openHoldCounts[reservation.owner, default: 0] += opened }
        queueExpiry(of: reservation, previous, creation)
    }

    private mutating func queueExpiry(
        of reservation: Reservation,
        _ previous: Reservation?,
        _ creation: UInt64
    ) {
        let moved = previous?.state != .held || previous?.expireTime != reservation.expireTime
        if reservation.state == .held, moved {
            expiries.insert(
                ExpiryQueue.Entry(
                    time: reservation.expireTime,
                    creation: creation,
                    id: reservation.id
                )
            )
        }
        // The top of the expiry queue can only have become stale if it belongs to this reservation.
        guard previous?.state == .held, expiries.first?.id == reservation.id else { return }
        expiries.prune { [reservations] entry in
            let current = reservations[entry.id]?.reservation
            return current?.state != .held || current?.expireTime != entry.time
        }
    }

    /// Returns the hold that expires first, if it is due by `time`.
    public func nextExpired(at time: LogTime) -> Reservation? {
        guard let first = expiries.first, first.time <= time else { return nil }
        return reservations[first.id]?.reservation
    }

    public var earliestExpiry: LogTime? { expiries.first?.time }

    /// Returns the number of HELD or CONFIRMED reservations that the owner has.
    public func openHolds(of owner: Owner) -> Int { openHoldCounts[owner] ?? 0 }

    public func rememberedAnswer(_ id: RequestID) -> RememberedAnswer? {
        answeredAt[id].flatMap { journal[$0].answer(to: id) }
    }

    public mutating func append(_ row: JournalRow) {
        precondition(row.sequence == UInt64(journal.count) + 1, "the journal has no gaps")
        if case .request(let id, _, _, _) = row.cause { answeredAt[id] = journal.count }
        if let id = row.saleID { soldAt[id] = journal.count }
        if let carried = row.reservation { reservations[carried.id]?.carriedAt = row.logTime }
        if let (number, id) = row.numberedOrder { numberedOrders[number, default: []].append(id) }
        journal.append(row)
    }

    public func journalRow(_ sequence: UInt64) -> JournalRow? {
        sequence > 0 && sequence <= journal.count ? journal[Int(sequence) - 1] : nil
    }

    public func journalRows(moving level: LevelKey, limit: Int) -> [JournalRow] {
        let rows = journal.reversed().lazy.filter { $0.movements.contains { $0.key == level } }
        return Array(rows.prefix(limit))
    }

    public func orders(numbered number: Reference) -> [ReservationID] {
        numberedOrders[number] ?? []
    }
}

extension InMemoryLedgerState {
    public func offer(_ key: LevelKey) -> Offer? { offers[key] }

    public mutating func setOffer(_ offer: Offer, key: LevelKey) { offers[key] = offer }

    /// Returns the sale including any returns, or nil if it doesn't exist or is retired.
    public func sale(_ id: SaleID) -> Sale? {
        if let (sale, time) = changedSales[id] { return time < horizon ? nil : sale }
        guard let index = soldAt[id], journal[index].logTime >= horizon else { return nil }
        return journal[index].madeSale
    }

    /// Clears any retired sale with this id; `append` registers the new sale from its journal row.
    public mutating func createSale(_ id: SaleID) {
        precondition(sale(id) == nil, "a sale is created only once")
        changedSales[id] = nil
    }

    /// Stores a sale after a return of goods.
    public mutating func setSale(_ sale: Sale) {
        precondition(soldAt[sale.id] != nil, "goods can be returned only to an existing sale")
        changedSales[sale.id] = (sale, header.logTime)
    }

    /// Returns the transfer, or nil if it doesn't exist or is retired.
    public func transfer(_ id: TransferID) -> Transfer? {
        guard let (transfer, time) = transfers[id], !isRetired(.transfer(transfer), time)
        else { return nil }
        return transfer
    }

    public mutating func setTransfer(_ transfer: Transfer) {
        transfers[transfer.id] = (transfer, header.logTime)
    }
}

extension InMemoryLedgerState {
    public func storeRecord(_ key: StoreRecordKey) -> StoreRecord? { storeRecords[key] }

    /// Stores the record, or deletes it if `record` is nil.
    public mutating func setStoreRecord(_ record: StoreRecord?, key: StoreRecordKey) {
        storeRecords[key] = record
    }

    /// Returns all store records of one kind, sorted by key.
    public func storeRecords(
        _ kind: StoreRecordKey.Kind
    ) -> [(key: StoreRecordKey, record: StoreRecord)] {
        storeRecords.filter { $0.key.kind == kind }.sorted { $0.key < $1.key }
            .map { (key: $0.key, record: $0.value) }
    }

    /// Returns the open reservations that hold units of a level, searching the journal from its newest row.
    public func promises(at level: LevelKey, reserved: Quantity, limit: Int) -> [Reservation] {
        var search = PromiseSearch(level: level, reserved: reserved, limit: limit)
        for row in journal.reversed() where row.takes(at: level) {
            guard let id = row.reservation?.id else { continue }
            let isDone = search.isDone(after: reservation(id)) { line in
                guard let item = itemKey(line.sku), let location = locationKey(line.location)
                else { return nil }
                return LevelKey(location: location, item: item)
            }
            if isDone { break }
        }
        return search.found
    }
}

extension InMemoryLedgerState {
    /// Passes every row to the visitor, with the rows of each kind in key order.
    public func visit(_ visitor: inout some LedgerVisitor) {
        visitTables(&visitor)
        let horizon = horizon
        for row in journal where row.logTime >= horizon { visitor.visit(row) }
        visitor.visit(header)
    }

    /// Visits everything but the journal and the header, in a time that doesn't grow with the number of requests.
    package func visitTables(_ visitor: inout some LedgerVisitor) {
        for (index, item) in items.enumerated() {
            visitor.visit(item, key: ItemKey(UInt32(index + 1)))
        }
        for (index, location) in locations.enumerated() {
            visitor.visit(location, key: LocationKey(UInt32(index + 1)))
        }
        for (key, level) in levels.sorted(by: { $0.key < $1.key }) {
            visitor.visit(level, key: key)
        }
        for (key, offer) in offers.sorted(by: { $0.key < $1.key }) {
            visitor.visit(offer, key: key)
        }
        for found in reservations.keys.sorted().compactMap(reservation) { visitor.visit(found) }
        for found in changedSales.keys.sorted().compactMap(sale) { visitor.visit(found) }
        for found in transfers.keys.sorted().compactMap(transfer) { visitor.visit(found) }
        for (key, record) in storeRecords.sorted(by: { $0.key < $1.key }) {
            visitor.visit(record, key: key)
        }
    }

    /// Computes the digest of the whole ledger.
    public func digest(redactingRecipients: Bool = false) -> LedgerDigest {
        var digester = LedgerDigester(redactingRecipients: redactingRecipients)
        visit(&digester)
        return digester.finalize()
    }
}

extension InMemoryLedgerState {
    /// Executes a command without keeping its journal row, for a dry run on rows that were copied from a real ledger.
    package mutating func dryRun(_ command: Command) -> Outcome {
        var request = Request(
            id: RequestID(unchecked: "-"),
            actor: Actor(unchecked: "-"),
            command: command
        )
        request.handlesMeasured = true
        if let violation = request.admit(renames) { return .refused(.malformed(violation)) }
        defer { (journal, answeredAt, soldAt, header.journalSequence) = ([], [:], [:], 0) }
        var changes = LedgerChanges()
        return LedgerRules.perform(
            request.command,
            CommandOrigin(request, .alone(digest: 0), featureVersion: .first),
            &self,
            &changes
        )
    }
}
