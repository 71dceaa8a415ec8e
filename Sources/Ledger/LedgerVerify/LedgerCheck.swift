import Ledger
import LedgerDatabase
import SQLiteSupport

/// The first pass of verification, which reads every row once and compares sums of hashes in bounded memory.
///
/// If a sum is not zero, ``DamageSearch`` finds the cause. The checks, with the numbers of their invariants, are:
/// ```
/// chain      2, 10   each movement starts from the level's previous state, and the last state is stored
/// promised   1       reserved and allotted equal the sums of open reservations and allotments
/// stores     1, 8    a store's allotted total, last fact and open conflicts match its allotments, the
///                    journal and its levels
/// incoming   5       incoming equals the units in transit plus the open units of expected purchase orders
/// purchases  16      each line of a purchase order adds up, and the lists derived from the orders match them
/// value      17      the stock's value equals the sum of its flows; see `ValueAudit`
/// versions   10      each version of a reservation, sale or transfer has a journal row
/// edits      10      the version of an item, location or offer equals its number of edits
/// identities 8       the identity index lists exactly the ids that must be found
/// index      10      the journal index lists each row under every term that it concerns
/// ```
struct LedgerCheck: VerifyVisitor {
    private(set) var report = VerifyReport()
    private var digester: LedgerDigester

    private(set) var chain = BalanceSheet()
    private(set) var promised = BalanceSheet()
    private(set) var versions = BalanceSheet()
    private(set) var edits = BalanceSheet()
    private(set) var identities = BalanceSheet()
    private(set) var indexEntries = BalanceSheet()

    let hasher: IdentityHasher
    private let header: LedgerHeader
    /// The last journal row whose answer has expired.
    let forgotten: UInt64
    /// The retention horizon; older rows are checked while they are in the database, but are not part of the digest.
    private let horizon: LogTime
    let describe: (LevelKey) -> String
    let extractor: IndexTermExtractor

    private var settings = LevelSettings()
    private var values = ValueAudit()
    private var stores = StoreRecordCheck()
    private var purchasing = PurchasingAudit()
    /// A Bloom filter of the reservations that journal rows have replaced with other holds.
    private var replaced = IdentityFilter(expected: 0, bytesMax: 64 << 20)
    private var last: (sequence: UInt64, position: Position, logTime: LogTime)?
    private var overdue = OverdueHolds()
    private var goods: Int128 = 0
    /// The sum of hashes over the orders that can become overdue, less the same sum over the table that lists them.
    private var unpaid: UInt64 = 0
    /// The same for the orders that have money to settle.
    private var unsettled: UInt64 = 0
    private var batch: (id: RequestID, count: Int)?

    init(
        _ header: LedgerHeader,
        hasher: IdentityHasher,
        forgotten: UInt64,
        horizon: LogTime,
        redactingRecipients: Bool,
        describe: @escaping (LevelKey) -> String,
        extractor: IndexTermExtractor
    ) {
        digester = LedgerDigester(redactingRecipients: redactingRecipients)
        self.header = header
        self.hasher = hasher
        self.forgotten = forgotten
        self.horizon = horizon
        self.describe = describe
        self.extractor = extractor
        report.position = header.position
    }

    mutating func fault(_ invariant: Int, _ detail: String) { report.add(invariant, detail) }

    /// Runs the checks that need all rows, and returns the report.
    mutating func finish() -> VerifyReport {
        digester.visit(header)
        report.digest = digester.finalize()
        for key in settings.differences() {
            fault(
                10,
                "\(describe(key)): its safety stock or backorder limit differs from the one last set"
            )
        }
        if settings.isOverfull {
            report.unchecked.append(
                "safety stocks and backorder limits: more than \(LevelSettings.levelsMax) levels have them"
            )
        }
        for violation in stores.finish() + purchasing.finish() {
            fault(violation.invariant, violation.detail)
        }
        if stores.isOverfull {
            report.unchecked.append(
                "facts of stores beyond \(StoreRecordCheck.epochsMax) epochs"
            )
        }
        for found in values.finish(describe: describe) { fault(found.invariant, found.detail) }
        if values.isOverfull {
            report.unchecked.append("the value of each level beyond \(ValueAudit.levelsMax) levels")
        }
        if goods != 0 {
            fault(
                6,
                "the stock on hand and in transit differs from the journal's total by \(goods) units"
            )
        }
        if unpaid != 0 { fault(10, "the list of unpaid orders doesn't match the orders") }
        if unsettled != 0 {
            fault(13, "the list of orders with money due or owed doesn't match the orders")
        }
        if let last, last.position > header.position || last.logTime > header.logTime {
            fault(9, "the journal ends after the header")
        }
        for id in overdue.found(at: header.logTime) { fault(9, "\(id) should have expired") }
        return report
    }

    // MARK: - Catalogue

    mutating func visit(_ item: Item, key: ItemKey) {
        report.items += 1
        digester.visit(item, key: key)
        edits.add(quantity: Int64(item.version), item.editedName.hash)
    }

    mutating func visit(_ location: Location, key: LocationKey) {
        report.locations += 1
        digester.visit(location, key: key)
        edits.add(quantity: Int64(location.version), location.editedName.hash)
    }

    mutating func visit(_ offer: Offer, key: LevelKey) {
        report.offers += 1
        digester.visit(offer, key: key)
        edits.add(quantity: Int64(offer.version), offer.editedName.hash)
    }

    // MARK: - Stores

    mutating func visit(_ record: StoreRecord, key: StoreRecordKey, names: UInt64, name: String) {
        if case .cost(let cost) = record { values.visit(cost, key: key) }
        digester.visit(record, key: key)
        if case .purchasing(let record) = record { return visit(record, key: key) }
        stores.visit(record, key: key, name: name)
        guard case .allotment(let allotment) = record else { return }
        promised.add(
            quantity: -allotment.allotted,
            BalanceHash.of(names, Bucket.allotted)
        )
    }

    private mutating func visit(_ record: PurchasingRecord, key: StoreRecordKey) {
        purchasing.visit(record, key: key)
        guard case .order(let order) = record, order.isExpected else { return }
        for line in order.lines {
            let names = VerifyWalk.names(line.sku, order.location)
            promised.add(quantity: -line.open, BalanceHash.of(names, Bucket.incoming))
        }
    }

    // MARK: - Levels

    mutating func visit(_ level: StockLevel, key: LevelKey, names: UInt64) {
        report.levels += 1
        digester.visit(level, key: key)
        let part = SlotHash.of(key.rawValue)
        chain.take(level.token(key), part)
        chain.add(StockLevel().token(key), part)
        promised.add(quantity: level.reserved, BalanceHash.of(names, Bucket.reserved))
        promised.add(quantity: level.allotted, BalanceHash.of(names, Bucket.allotted))
        promised.add(quantity: level.incoming, BalanceHash.of(names, Bucket.incoming))
        goods += Int128(level.onHand) + Int128(level.incoming)
        settings.note(level, key)
    }

    // MARK: - Journal

    mutating func open(_ level: StockLevel, key: LevelKey) {
        let part = SlotHash.of(key.rawValue)
        chain.add(level.token(key), part)
        chain.take(StockLevel().token(key), part)
        goods -= Int128(level.onHand) + Int128(level.incoming)
        settings.open(level, key)
    }

    mutating func open(_ edited: EditedName, edits count: Int64) {
        edits.add(quantity: -count, edited.hash)
    }

    mutating func visit(retained row: JournalRow) {
        if row.carried == nil {
            fault(10, "journal row \(row.sequence) was retained for a document, but contains none")
        }
        followDocuments(row)
        noteIdentities(of: row)
    }

    private mutating func noteIdentities(of row: JournalRow) {
        for hash in row.identities(hasher, forgotten: forgotten) {
            identities.add(BalanceHash.of(hash, row.sequence), SlotHash.of(hash))
        }
    }

    mutating func visit(_ row: JournalRow, bytes: RawSpan) throws(DatabaseError) {
        report.journalRows += 1
        if row.logTime >= horizon { digester.visit(encodedRow: bytes) }
        checkOrder(row)
        checkBatch(row)
        for violation in row.violations() {
            fault(violation.invariant, "journal row \(row.sequence): \(violation.detail)")
        }
        for movement in row.movements {
            let part = SlotHash.of(movement.key.rawValue)
            chain.add(movement.after.token(movement.key), part)
            chain.take(movement.previousLevel.token(movement.key), part)
            goods -= Int128(movement.onHand) + Int128(movement.incoming)
            if let detail = settings.follow(movement, in: row.kind) {
                fault(10, "journal row \(row.sequence): \(describe(movement.key)): \(detail)")
            }
        }
        values.follow(row, describe: describe)
        stores.follow(row)
        if row.outcome?.isRefusal != true { followDocuments(row) }
        noteIdentities(of: row)
        for term in try extractor.terms(of: row) {
            indexEntries.add(
                BalanceHash.of(term.rawValue, row.sequence),
                SlotHash.of(term.rawValue)
            )
        }
    }

    private mutating func checkOrder(_ row: JournalRow) {
        defer { last = (row.sequence, row.position, row.logTime) }
        if let last {
            let isSame = row.position == last.position && row.logTime == last.logTime
            let isLater = row.position > last.position && row.logTime > last.logTime
            if !isSame, !isLater {
                fault(9, "journal row \(row.sequence): the log time or position did not increase")
            }
        }
        overdue.follow(row)
    }

    /// Checks that the rows of a batch's commands come in order, followed by the row of the batch itself.
    private mutating func checkBatch(_ row: JournalRow) {
        switch row.cause {
        case .expiry, .fact, .cure: break
        case .part where row.kind.isSideEffect: break
        case .part(of: let id, let index, actor: _, outcome: _):
            if index != (batch?.count ?? 0) || batch.map({ $0.id != id }) ?? false {
                fault(10, "journal row \(row.sequence): a command of batch \(id) is out of order")
            }
            batch = (id, index + 1)
        case .request(let id, digest: _, actor: _, let outcome):
            var count = 0
            if case .batch(let outcomes) = outcome { count = outcomes.count }
            if batch?.count ?? 0 != count || batch.map({ $0.id != id }) ?? false {
                fault(
                    10,
                    "journal row \(row.sequence): batch \(id) doesn't match the rows of its commands"
                )
            }
            batch = nil
        }
    }

    /// Adds the version that a row creates to the balance and subtracts the previous one, so a missing row shows.
    private mutating func followDocuments(_ row: JournalRow) {
        if row.kind == .reopen, let document = row.carried {
            // A reopening row accounts for all earlier versions of its document.
            let name = hasher.hash(document.name)
            versions.add(BalanceHash.of(name, document.version), name << 1)
            versions.take(BalanceHash.of(name, row.changedSale == nil ? 0 : 1), name << 1)
        } else if let reservation = row.reservation {
            step(hasher.hash(reservation.id), to: reservation.version)
            if row.kind == .reserve, let document = row.document {
                replaced.insert(hasher.hash(ReservationID(unchecked: document.text)))
            }
        } else if let transfer = row.transfer {
            step(hasher.hash(transfer.id), to: transfer.version)
        } else if let sale = row.changedSale {
            step(hasher.hash(sale.id), to: sale.version)
        } else if let edited = row.edited {
            edits.add(quantity: -1, edited.hash)
        }
    }

    private mutating func step(_ name: UInt64, to version: UInt64) {
        versions.add(BalanceHash.of(name, version), name << 1)
        versions.take(BalanceHash.of(name, version &- 1), name << 1)
    }

    private mutating func settle(_ name: UInt64, at version: UInt64, from first: UInt64) {
        versions.take(BalanceHash.of(name, version), name << 1)
        versions.add(BalanceHash.of(name, first), name << 1)
    }

    // MARK: - Indexes

    mutating func visit(_ identity: IdentityEntry) {
        identities.take(
            BalanceHash.of(identity.hash, identity.sequence),
            SlotHash.of(identity.hash)
        )
    }

    mutating func visit(_ entry: JournalIndexEntry) {
        indexEntries.take(
            BalanceHash.of(entry.term.rawValue, entry.sequence),
            SlotHash.of(entry.term.rawValue)
        )
    }

    // MARK: - Documents

    mutating func visit(_ now: NewestDocument) {
        let isKnown = !now.isRetired(by: horizon)
        switch now.document {
        case .reservation(let reservation):
            check(reservation, isCarried: now.carrier != nil)
            if let amounts = reservation.unsettled, !amounts.isEmpty {
                unsettled &+= Self.hash(
                    unsettled: now.key,
                    isDue: amounts.contains { $0.amount > 0 },
                    isOwed: amounts.contains { $0.amount < 0 }
                )
            }
            guard isKnown else { return }
            report.reservations += 1
            digester.visit(reservation)
        case .sale(let sale):
            check(sale)
            if isKnown, now.carrier != now.key { digester.visit(sale) }
        case .transfer(let transfer):
            check(transfer)
            guard isKnown else { return }
            report.transfers += 1
            digester.visit(transfer)
        }
    }

    private mutating func check(_ reservation: Reservation, isCarried: Bool) {
        let name = hasher.hash(reservation.id)
        settle(name, at: reservation.version, from: 0)
        if !isCarried {
            // Another hold replaced this one, so its last version has no journal row.
            step(name, to: reservation.version)
        }
        overdue.visit(reservation, at: header.logTime)
        if let time = reservation.dueTime { unpaid &+= BalanceHash.of(name, time.microseconds) }
        for line in reservation.lines {
            if line.requested <= 0 || line.open < 0 || line.fulfilled < 0 || line.released < 0 {
                fault(3, "\(reservation.id): \(line)")
            }
            if !(0...max(0, line.fulfilled)).contains(line.returned) {
                fault(7, "\(reservation.id): \(line)")
            }
        }
        guard reservation.isOpen else { return }
        for line in reservation.reservedUnits {
            let names = VerifyWalk.names(line.sku, line.location)
            let bucket =
                reservation.owner.kind == .store ? Bucket.allotted : Bucket.reserved
            promised.add(quantity: -line.quantity, BalanceHash.of(names, bucket))
        }
    }

    /// Receives a row of the table of unpaid orders.
    mutating func visit(unpaid order: ReservationID, payBy time: LogTime) {
        unpaid &-= BalanceHash.of(hasher.hash(order), time.microseconds)
    }

    /// Receives a row of the table of unsettled orders.
    mutating func visit(unsettled key: UInt64, isDue: Bool, isOwed: Bool) {
        unsettled &-= Self.hash(unsettled: key, isDue: isDue, isOwed: isOwed)
    }

    private static func hash(unsettled key: UInt64, isDue: Bool, isOwed: Bool) -> UInt64 {
        let flags: UInt64 = (isDue ? 1 : 0) | (isOwed ? 2 : 0)
        return BalanceHash.of(key, flags)
    }

    /// Checks that a reservation whose state is in no journal row was replaced; call it after the whole journal.
    mutating func checkUncarried(_ reservation: Reservation) {
        guard !replaced.mayContain(hasher.hash(reservation.id)) || reservation.isOpen
        else { return }
        fault(10, "\(reservation.id) changed, but no journal row records the change")
    }

    private mutating func check(_ sale: Sale) {
        settle(hasher.hash(sale.id), at: sale.version, from: 1)
        for line in sale.lines where !(0...max(0, line.sold)).contains(line.returned) {
            fault(7, "\(sale.id): \(line)")
        }
    }

    private mutating func check(_ transfer: Transfer) {
        settle(hasher.hash(transfer.id), at: transfer.version, from: 0)
        for line in transfer.lines {
            if line.inTransit < 0 || line.unshipped < 0 || line.received < 0 || line.rejected < 0
                || line.lost < 0 || !transfer.isOpen && line.inTransit != 0
            {
                fault(5, "\(transfer.id), \(transfer.state): \(line)")
            }
            guard line.inTransit != 0 else { continue }
            let names = VerifyWalk.names(line.sku, transfer.to)
            promised.add(quantity: -line.inTransit, BalanceHash.of(names, Bucket.incoming))
        }
    }
}
