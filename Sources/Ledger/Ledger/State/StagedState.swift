/// An overlay on a ledger that buffers writes, so that they can be committed or discarded together.
///
/// Reads see the buffered writes. A commit replays the writes in order, so the underlying ledger receives exactly the
/// calls that it would have received without the overlay.
struct StagedState<Base: LedgerState>: LedgerRows {
    typealias Failure = Base.Failure

    /// The underlying ledger, which changes only on a commit.
    private(set) var base: Base
    /// Whether levels are read as if connected stores had returned their allotments.
    ///
    /// A state with this assumption is never committed.
    var assumesRecalls = false
    /// For each level, the units that are assumed to be returned, and the available stock including them.
    private var assumed: [LevelKey: (units: Quantity, available: Quantity)] = [:]
    /// The levels at which the writes needed units from an assumed recall, in the order of those writes.
    private(set) var levelsNeedingRecall: [LevelKey] = []
    private var writes = StagedWrites()

    private var stagedHeader: LedgerHeader
    private var itemKeys: [SKU: ItemKey] = [:]
    private var holders: [ItemCode: ItemKey] = [:]
    private var items: [ItemKey: Item] = [:]
    private var measures: [SKU: Measure] = [:]
    private var locationKeys: [LocationID: LocationKey] = [:]
    private var locations: [LocationKey: Location] = [:]
    private var offers: [LevelKey: Offer] = [:]
    private var reservations: [ReservationID: Reservation] = [:]
    private var openHoldDeltas: [Owner: Int] = [:]
    private var sales: [SaleID: Sale] = [:]
    /// The id of the sale that the next journal row will create.
    private var expectedSale: SaleID?
    private var transfers: [TransferID: Transfer] = [:]
    private var storeRecords: [StoreRecordKey: StoreRecord?] = [:]

    /// Takes ownership of the ledger, which the caller gets back from `base` afterwards.
    init(over base: consuming Base) {
        stagedHeader = base.header
        self.base = base
    }

    /// Replays the buffered writes on the underlying ledger.
    mutating func commit() throws(Failure) {
        precondition(!assumesRecalls, "a state that assumes recalls must not be committed")
        for write in writes.all { try commit(write) }
        writes = StagedWrites()
    }

    private mutating func commit(_ write: StagedWrites.Write) throws(Failure) {
        switch write {
        case .header(let header): base.header = header
        case .item(let item, let key): base.setItem(item, key: key)
        case .location(let location, let key): base.setLocation(location, key: key)
        case .level(let level, let key): base.setLevel(level, key: key)
        case .offer(let offer, let key): base.setOffer(offer, key: key)
        case .reservation(let reservation, let previous):
            // The underlying ledger may rely on a row being read before it is changed.
            if previous != nil { _ = try base.reservation(reservation.id) }
            base.setReservation(reservation, previous: previous)
        case .newRecipient(let recipient, let id): base.setRecipient(recipient, of: id)
        case .adoptedRecipient(let recipient, let id): base.adoptRecipient(recipient, of: id)
        case .closedRecipient(let id, let time): base.closeRecipient(of: id, at: time)
        case .erasedRecipient(let id): base.eraseRecipient(of: id)
        case .newSale(let id): base.createSale(id)
        case .sale(let sale):
            _ = try base.sale(sale.id)
            base.setSale(sale)
        case .transfer(let transfer):
            _ = try base.transfer(transfer.id)
            base.setTransfer(transfer)
        case .storeRecord(let record, let key):
            _ = try base.storeRecord(key)
            base.setStoreRecord(record, key: key)
        case .row(let row): try base.append(row)
        }
    }
}

// MARK: - Catalogue

extension StagedState {
    var header: LedgerHeader {
        get { stagedHeader }
        set {
            stagedHeader = newValue
            writes.append(.header(newValue))
        }
    }

    mutating func itemKey(_ sku: SKU) throws(Failure) -> ItemKey? {
        if let key = itemKeys[sku] { return key }
        return try base.itemKey(sku)
    }

    mutating func lastHolder(of code: ItemCode) throws(Failure) -> ItemKey? {
        if let key = holders[code] { return key }
        return try base.lastHolder(of: code)
    }

    mutating func item(_ key: ItemKey) throws(Failure) -> Item? {
        if let item = items[key] { return item }
        return try base.item(key)
    }

    mutating func itemState(_ key: ItemKey) throws(Failure) -> Item.State? {
        if let item = items[key] { return item.state }
        return try base.itemState(key)
    }

    mutating func setItem(_ item: Item, key: ItemKey) {
        for code in item.lookupCodes { holders[code] = key }
        if item.measure != measure(of: item.sku) {
            for sku in item.skus { measures[sku] = item.measure }
        }
        itemKeys[item.sku] = key
        items[key] = item
        writes.append(.item(item, key))
    }

    var hasMeasuredItems: Bool { base.hasMeasuredItems || !measures.isEmpty }

    func measure(of sku: SKU) -> Measure { measures[sku] ?? base.measure(of: sku) }

    /// The underlying ledger's renames, which is enough because no command follows a rename in the same request.
    var renames: Renames { base.renames }

    mutating func journalRows(moving level: LevelKey, limit: Int) throws(Failure) -> [JournalRow] {
        var rows: [JournalRow] = []
        for case .row(let row) in writes.all.reversed()
        where rows.count < limit && row.movements.contains(where: { $0.key == level }) {
            rows.append(row)
        }
        return try rows + base.journalRows(moving: level, limit: limit - rows.count)
    }

    mutating func hasLevels(item: ItemKey) throws(Failure) -> Bool {
        writes.hasLevels(item: item) ? true : try base.hasLevels(item: item)
    }

    mutating func locationKey(_ id: LocationID) throws(Failure) -> LocationKey? {
        if let key = locationKeys[id] { return key }
        return try base.locationKey(id)
    }

    mutating func location(_ key: LocationKey) throws(Failure) -> Location? {
        if let location = locations[key] { return location }
        return try base.location(key)
    }

    mutating func locationState(_ key: LocationKey) throws(Failure) -> Location.State? {
        if let location = locations[key] { return location.state }
        return try base.locationState(key)
    }

    mutating func setLocation(_ location: Location, key: LocationKey) {
        locationKeys[location.id] = key
        locations[key] = location
        writes.append(.location(location, key))
    }

    mutating func onlineLocations(limit: Int) throws(Failure) -> [OnlineLocation] {
        guard !locations.isEmpty else { return try base.onlineLocations(limit: limit) }
        // Fetch one extra for each staged location, because staged changes may remove locations from the list.
        var found = try base.onlineLocations(limit: limit + locations.count)
        found.removeAll { locations[$0.key] != nil }
        for (key, location) in locations {
            if let online = OnlineLocation(location, key: key) { found.append(online) }
        }
        found.sort(by: OnlineLocation.isTriedBefore)
        return Array(found.prefix(limit))
    }

    mutating func offer(_ key: LevelKey) throws(Failure) -> Offer? {
        if let offer = offers[key] { return offer }
        return try base.offer(key)
    }

    mutating func setOffer(_ offer: Offer, key: LevelKey) {
        offers[key] = offer
        writes.append(.offer(offer, key))
    }
}

// MARK: - Stock

extension StagedState {
    mutating func level(_ key: LevelKey) throws(Failure) -> StockLevel {
        if let level = writes.level(key) { return level }
        return try assumingRecall(of: base.level(key), key)
    }

    mutating func levelToPlace(_ key: LevelKey) throws(Failure) -> StockLevel? {
        if let level = writes.level(key) { return level.ifPlaceable }
        guard let level = try base.levelToPlace(key) else { return nil }
        return try assumingRecall(of: level, key)
    }

    private mutating func assumingRecall(
        of level: StockLevel,
        _ key: LevelKey
    ) throws(Failure) -> StockLevel {
        guard assumesRecalls, level.allotted > 0,
            let (agent, allotment) = try base.agentAllotment(key), agent.link.isConnected,
            allotment.open > 0
        else { return level }
        let returned = level.returning(allotment.open)
        assumed[key] = (allotment.open, returned.available)
        return returned
    }

    mutating func setLevel(_ level: StockLevel, key: LevelKey) {
        writes.append(.level(level, key))
        guard assumesRecalls, let (units, available) = assumed[key], level.available < available,
            level.availableOnline < units
        else { return }
        assumed[key] = nil
        levelsNeedingRecall.append(key)
    }

    /// The written levels that would promise more than they have without their assumed recall.
    ///
    /// A hold that replaces another needs these recalls although it takes no more than before.
    mutating func overAllottedLevels() -> [LevelKey] {
        var keys: [LevelKey] = []
        for (key, recall) in assumed {
            if writes.level(key)?.availableOnline ?? .max < recall.units { keys.append(key) }
        }
        return keys.sorted()
    }

    mutating func holdsStock(
        item: ItemKey,
        besides ignored: Set<LevelKey>
    ) throws(Failure) -> Bool {
        if writes.holdsStock(besides: ignored, where: { $0.item == item }) { return true }
        return try base.holdsStock(item: item, besides: ignored.union(writes.levelKeys))
    }

    mutating func holdsStock(
        location: LocationKey,
        besides ignored: Set<LevelKey>
    ) throws(Failure) -> Bool {
        if writes.holdsStock(besides: ignored, where: { $0.location == location }) { return true }
        return try base.holdsStock(location: location, besides: ignored.union(writes.levelKeys))
    }

    mutating func reservation(_ id: ReservationID) throws(Failure) -> Reservation? {
        if let reservation = reservations[id] { return reservation }
        return try base.reservation(id)
    }

    mutating func setReservation(_ reservation: Reservation, previous: Reservation?) {
        let opened = (reservation.isOpen ? 1 : 0) - (previous?.isOpen == true ? 1 : 0)
        if opened != 0 { openHoldDeltas[reservation.owner, default: 0] += opened }
        reservations[reservation.id] = reservation
        writes.append(.reservation(reservation, previous: previous))
    }

    mutating func openHolds(of owner: Owner) throws(Failure) -> Int {
        try base.openHolds(of: owner) + (openHoldDeltas[owner] ?? 0)
    }

    mutating func sale(_ id: SaleID) throws(Failure) -> Sale? {
        if let sale = sales[id] { return sale }
        return try base.sale(id)
    }

    mutating func createSale(_ id: SaleID) {
        expectedSale = id
        writes.append(.newSale(id))
    }

    mutating func setSale(_ sale: Sale) {
        sales[sale.id] = sale
        writes.append(.sale(sale))
    }

    mutating func transfer(_ id: TransferID) throws(Failure) -> Transfer? {
        if let transfer = transfers[id] { return transfer }
        return try base.transfer(id)
    }

    mutating func setTransfer(_ transfer: Transfer) {
        transfers[transfer.id] = transfer
        writes.append(.transfer(transfer))
    }

    mutating func openDocuments() throws(Failure) -> OpenDocuments {
        var documents = try base.openDocuments()
        for transfer in transfers.values { documents.note(transfer) }
        for record in storeRecords.values { documents.note(record) }
        return documents
    }

    mutating func storeRecord(_ key: StoreRecordKey) throws(Failure) -> StoreRecord? {
        if let record = storeRecords[key] { return record }
        return try base.storeRecord(key)
    }

    mutating func setStoreRecord(_ record: StoreRecord?, key: StoreRecordKey) {
        storeRecords.updateValue(record, forKey: key)
        writes.append(.storeRecord(record, key))
    }

    /// Returns the underlying ledger's reservations at a level, with any staged changes applied.
    ///
    /// Reservations that were created in the overlay are omitted, because no client knows of them yet.
    mutating func promises(
        at level: LevelKey,
        reserved: Quantity,
        limit: Int
    ) throws(Failure) -> [Reservation] {
        try base.promises(at: level, reserved: reserved, limit: limit).compactMap {
            let now = reservations[$0.id] ?? $0
            return now.isOpen ? now : nil
        }
    }

    mutating func orders(numbered number: Reference) throws(Failure) -> [ReservationID] {
        let staged = reservations.values.filter { $0.orderReference == number }.map(\.id).sorted()
        return try base.orders(numbered: number) + staged
    }

    mutating func append(_ row: JournalRow) {
        if let id = expectedSale {
            precondition(row.saleID == id, "the journal row after createSale must create that sale")
            sales[id] = row.madeSale
            expectedSale = nil
        }
        writes.append(.row(row))
    }

    mutating func journalRow(_ sequence: UInt64) throws(Failure) -> JournalRow? {
        guard sequence > base.header.journalSequence else { return try base.journalRow(sequence) }
        for case .row(let row) in writes.all where row.sequence == sequence { return row }
        return nil
    }
}

// MARK: - Recipients

extension StagedState {
    mutating func setRecipient(_ recipient: Recipient, of order: ReservationID) {
        writes.append(.newRecipient(recipient, order))
    }

    mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID) {
        writes.append(.adoptedRecipient(recipient, order))
    }

    mutating func closeRecipient(of order: ReservationID, at time: LogTime?) {
        writes.append(.closedRecipient(order, time))
    }

    mutating func eraseRecipient(of order: ReservationID) { writes.append(.erasedRecipient(order)) }
}
