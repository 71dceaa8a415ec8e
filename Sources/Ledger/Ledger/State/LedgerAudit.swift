/// A broken invariant.
public struct LedgerViolation: Equatable, Sendable, CustomStringConvertible {
    /// The invariant's number in docs/rules.md.
    public var invariant: Int
    /// A description of the problem and of the row that has it.
    public var detail: String

    public init(invariant: Int, detail: String) {
        self.invariant = invariant
        self.detail = detail
    }

    public var description: String { "invariant \(invariant): \(detail)" }
}

/// Checks the ledger's invariants by recomputing its stock from the journal and the reservations.
///
/// 1. `reserved` and `allotted` equal the sums of the open reservations and allotments.
/// 2. Every bucket equals the sum of its movements in the journal.
/// 3. For each reservation line, requested = open + waiting + fulfilled + released, and no term is negative.
/// 4. Only facts and orders that were paid elsewhere take `available` below `−backorderLimit`. A conflict is open
///    exactly while that is the case, or while on-hand stock is negative.
/// 5. For transfers, shipped = received + rejected + lost + in transit, and `incoming` equals the units in transit
///    plus the open units of expected purchase orders.
/// 6. Over all locations, on hand + in transit = receipts − sales + returns ± adjustments.
/// 7. No line has more units returned than sold.
/// 8. A request id has one answer while answers are retained, and each store's facts occur once and without gaps.
/// 9. No hold outlives its expiry, and the log time increases.
/// 10. Each change has a journal row with its cause, and with a reason where one is required.
///
/// It also checks the invariants of orders: refunds (13), recipients (14) and agreed prices (15), and that of
/// purchase orders (16).
///
/// Invariant 11, equal digests at equal positions, needs two ledgers and isn't checked here. Pass the rows in the order
/// that ``LedgerVisitor`` specifies, then call `finish()` for the violations.
public struct LedgerAudit: LedgerVisitor {
    var violations: [LedgerViolation] = []

    private var itemKeys: [SKU: ItemKey] = [:]
    private var itemVersions: [(item: Item, key: ItemKey)] = []
    private var locationKeys: [LocationID: LocationKey] = [:]
    private var locationVersions: [(location: Location, key: LocationKey)] = []
    private var levels: [LevelKey: StockLevel] = [:]
    private var reservations: [Reservation] = []
    private var requested: [LevelKey: Quantity] = [:]
    private var offers: [Offer] = []
    private var sales: [Sale] = []
    private var transfers: [Transfer] = []
    private var stores = StoreAudit()
    private var purchasing = PurchasingAudit()
    private var purchaseOrders: [PurchaseOrder] = []
    private var journal = JournalAudit()
    private var values = ValueAudit()
    private var header = LedgerHeader()

    public init() {}

    /// Audits a whole in-memory ledger and returns all violations.
    public static func check(_ state: InMemoryLedgerState) -> [LedgerViolation] {
        var audit = LedgerAudit()
        state.visit(&audit)
        return audit.finish()
    }

    public mutating func visit(_ item: Item, key: ItemKey) {
        itemKeys[item.firstSKU] = key
        itemVersions.append((item, key))
    }

    public mutating func visit(_ location: Location, key: LocationKey) {
        locationKeys[location.id] = key
        locationVersions.append((location, key))
    }

    public mutating func visit(_ level: StockLevel, key: LevelKey) { levels[key] = level }

    public mutating func visit(_ reservation: Reservation) { reservations.append(reservation) }

    public mutating func visit(_ offer: Offer, key: LevelKey) { offers.append(offer) }

    public mutating func visit(_ sale: Sale) { sales.append(sale) }

    public mutating func visit(_ transfer: Transfer) { transfers.append(transfer) }

    public mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
        if case .levelOrders(let orders) = record {
            requested[LevelKey(rawValue: key.place)] = orders.requested
        }
        if case .cost(let cost) = record { values.visit(cost, key: key) }
        guard case .purchasing(let record) = record else { return stores.visit(record, key: key) }
        purchasing.visit(record, key: key)
        if case .order(let order) = record { purchaseOrders.append(order) }
    }

    public mutating func visit(_ row: JournalRow) {
        journal.follow(row)
        stores.follow(row)
        values.follow(row, describe: \.text)
    }

    public mutating func visit(_ header: LedgerHeader) { self.header = header }

    /// Runs the checks that need all rows, and returns every violation found.
    public consuming func finish() -> [LedgerViolation] {
        journal.finish()
        violations = journal.violations
        checkPromises()
        checkRequests()
        checkBuckets()
        checkLines()
        checkTransfers()
        checkTime()
        checkTraces()
        checkDocuments()
        violations += stores.finish(levels) + purchasing.finish()
        return violations + values.finish(describe: \.text)
    }

    private mutating func checkPromises() {
        var promised: [LevelKey: StockLevel] = [:]
        for reservation in reservations where reservation.isOpen {
            for line in reservation.reservedUnits {
                guard let item = itemKeys[line.sku], let location = locationKeys[line.location]
                else {
                    report(
                        1,
                        "\(reservation.id) refers to \(line.sku) at \(line.location), which doesn't exist"
                    )
                    continue
                }
                let key = LevelKey(location: location, item: item)
                switch reservation.owner.bucket {
                case .allotted: promised[key, default: StockLevel()].allotted += line.quantity
                default: promised[key, default: StockLevel()].reserved += line.quantity
                }
            }
        }
        for key in Set(promised.keys).union(levels.keys).union(stores.allotmentKeys).sorted() {
            let level = levels[key] ?? StockLevel()
            var sums = promised[key] ?? StockLevel()
            sums.allotted += stores.allotted(key)
            if level.reserved != sums.reserved {
                report(1, "\(key.text): reserved \(level.reserved), open \(sums.reserved)")
            }
            if level.allotted != sums.allotted {
                report(1, "\(key.text): allotted \(level.allotted), open \(sums.allotted)")
            }
        }
    }

    private mutating func checkRequests() {
        var unexplained = requested
        for line in reservations.flatMap(\.requestedUnits) {
            guard let item = itemKeys[line.sku], let location = locationKeys[line.location]
            else { continue }
            unexplained[LevelKey(location: location, item: item), default: 0] -= line.quantity
        }
        for (key, units) in unexplained.sorted(by: { $0.key < $1.key }) where units != 0 {
            report(1, "\(key.text): the requested units differ from the requests by \(units)")
        }
    }

    private mutating func checkBuckets() {
        for key in Set(journal.sums.keys).union(levels.keys).sorted() {
            let level = levels[key] ?? StockLevel()
            let sum = journal.sums[key] ?? StockLevel()
            if !level.sameBuckets(as: sum) {
                report(2, "\(key.text): stored \(level), journal \(sum)")
            } else if level != sum {
                report(10, "\(key.text): stored \(level), journal \(sum)")
            }
        }
        let goods = levels.values.reduce(0) { $0 + Int128($1.onHand + $1.incoming) }
        if goods != journal.goods {
            report(
                6,
                "\(goods) units are on hand or in transit, but the journal adds up to \(journal.goods)"
            )
        }
    }

    private mutating func checkLines() {
        for reservation in reservations {
            for line in reservation.lines
            where line.requested <= 0 || line.open < 0 || line.fulfilled < 0 || line.released < 0 {
                report(3, "\(reservation.id): \(line)")
            }
            for line in reservation.lines
            where !(0...max(0, line.fulfilled)).contains(line.returned) {
                report(7, "\(reservation.id): \(line)")
            }
        }
        for sale in sales {
            for line in sale.lines where !(0...max(0, line.sold)).contains(line.returned) {
                report(7, "\(sale.id): \(line)")
            }
        }
    }

    private mutating func checkTransfers() {
        var incoming: [LevelKey: Quantity] = [:]
        for transfer in transfers {
            for line in transfer.lines {
                if !line.isInBounds || !transfer.isOpen && line.inTransit != 0 {
                    report(5, "\(transfer.id), \(transfer.state): \(line)")
                }
                guard let item = itemKeys[line.sku], let location = locationKeys[transfer.to] else {
                    report(
                        5,
                        "\(transfer.id) refers to \(line.sku) at \(transfer.to), which doesn't exist"
                    )
                    continue
                }
                incoming[LevelKey(location: location, item: item), default: 0] += line.inTransit
            }
        }
        for order in purchaseOrders {
            for line in order.lines {
                guard let item = itemKeys[line.sku], let location = locationKeys[order.location]
                else {
                    report(
                        16,
                        "\(order.id) refers to \(line.sku) at \(order.location), which doesn't exist"
                    )
                    continue
                }
                incoming[LevelKey(location: location, item: item), default: 0] += order.incoming(
                    line
                )
            }
        }
        for key in Set(incoming.keys).union(levels.keys).sorted() {
            let (level, sum) = (levels[key]?.incoming ?? 0, incoming[key] ?? 0)
            if level != sum { report(5, "\(key.text): incoming \(level), in transit \(sum)") }
        }
    }

    private mutating func checkTime() {
        if let last = journal.last,
            last.logTime > header.logTime || last.position > header.position
        {
            report(9, "the journal ends after the header")
        }
        var overdue = journal.overdue
        for reservation in reservations { overdue.visit(reservation, at: header.logTime) }
        for id in overdue.found(at: header.logTime) { report(9, "\(id) should have expired") }
    }

    private mutating func checkTraces() {
        if header.journalSequence != journal.last?.sequence ?? 0 {
            report(
                10,
                "the header counts \(header.journalSequence) rows, which doesn't match the journal"
            )
        }
        for reservation in reservations where !journal.documents.explains(reservation) {
            report(10, "\(reservation.id) differs from its last journal row")
        }
        for (item, _) in itemVersions where journal.edits(of: item.firstSKU) != item.version {
            report(10, "\(item.sku) has version \(item.version) without that many edits")
        }
        for (location, _) in locationVersions
        where journal.edits(of: location.id) != location.version {
            report(10, "\(location.id) has version \(location.version) without that many edits")
        }
        if itemVersions.count != Int(header.lastItemKey)
            || locationVersions.count != Int(header.lastLocationKey)
        {
            report(10, "the header's count of items or locations is wrong")
        }
    }

    /// Checks that the stored sales, transfers and offers match the journal, and that none is missing.
    private mutating func checkDocuments() {
        let known = journal.documents
        for sale in sales where known.sales[sale.id] != sale {
            report(10, "sale \(sale.id) differs from its last journal row")
        }
        for transfer in transfers where known.transfers[transfer.id] != transfer {
            report(10, "transfer \(transfer.id) differs from its last journal row")
        }
        if purchaseOrders != known.purchaseOrders.values.sorted(by: { $0.id < $1.id }) {
            report(10, "the purchase orders differ from their last journal rows")
        }
        for offer in offers {
            let name = DocumentAudit.OfferName(sku: offer.sku, location: offer.location)
            if known.offers[name] != offer {
                report(
                    10,
                    "the offer of \(offer.sku) at \(offer.location) differs from its last journal row"
                )
            }
        }
        let changedSales = known.sales.values.filter { $0.version > 1 }
        if sales.count != changedSales.count || transfers.count != known.transfers.count
            || offers.count != known.offers.count
        {
            report(10, "the number of sales, transfers or offers doesn't match the journal")
        }
    }

    private mutating func report(_ invariant: Int, _ detail: String) {
        violations.append(LedgerViolation(invariant: invariant, detail: detail))
    }
}

extension LevelKey {
    var text: String { "location \(location.rawValue), item \(item.rawValue)" }
}

extension StockLevel {
    /// Whether two levels have equal quantities in all five buckets, ignoring policy and version.
    package func sameBuckets(as other: StockLevel) -> Bool {
        onHand == other.onHand && reserved == other.reserved && allotted == other.allotted
            && unavailable == other.unavailable && incoming == other.incoming
    }
}
