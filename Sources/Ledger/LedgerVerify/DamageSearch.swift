import Ledger
import LedgerDatabase
import SQLiteSupport

/// The second pass of verification, which compares rows individually where ``LedgerCheck`` found a non-zero sum.
///
/// It examines only a few parts of each ``BalanceSheet``, so its memory use is bounded however much is damaged.
struct DamageSearch: VerifyVisitor {
    /// The maximum number of differing parts that are examined in each ``BalanceSheet``.
    static let partsMax = 16

    /// The ranges of key hashes whose ``BalanceSheet`` sums aren't zero: those to examine, and a count of others.
    struct Parts {
        let chosen: Set<Int>
        let skipped: Int

        init(_ sheet: BalanceSheet) {
            let all = sheet.differences
            chosen = Set(all.prefix(DamageSearch.partsMax))
            skipped = all.count - chosen.count
        }

        func contains(_ keyHash: UInt64) -> Bool {
            !chosen.isEmpty && chosen.contains(BalanceSheet.part(keyHash))
        }
    }

    private(set) var faults: [LedgerViolation] = []
    private let chain: Parts
    private let promised: Parts
    private let versions: Parts
    private let edits: Parts
    private let identities: Parts
    private let indexEntries: Parts
    private let hasher: IdentityHasher
    private let forgotten: UInt64
    private let extractor: IndexTermExtractor
    private let describe: (LevelKey) -> String

    private var stored: [LevelKey: StockLevel] = [:]
    private var moved: [LevelKey: StockLevel] = [:]
    private var broken: Set<LevelKey> = []
    /// For each level and bucket, the stored quantity and the total of the open documents, which must be equal.
    private var promises: [UInt64: Promise] = [:]
    private var known: [UInt64: (version: UInt64, name: String)] = [:]
    private var edited: [UInt64: (count: Int64, version: Int64, name: String)] = [:]
    /// The current version of each document, to be compared with the journal's last version at the end.
    private var settled: [(hash: UInt64, version: UInt64, text: String)] = []
    private var wantedIdentities: Set<IdentityKey> = []
    private var expectedIndexEntries: Set<IndexKey> = []

    private struct Promise {
        var bucket: UInt64
        var level: Int64 = 0
        var open: Int64 = 0
        var name: String
    }

    private struct IdentityKey: Hashable {
        var hash: UInt64
        var sequence: UInt64
    }

    private struct IndexKey: Hashable {
        var term: IndexTerm
        var sequence: UInt64
    }

    init(_ check: LedgerCheck) {
        chain = Parts(check.chain)
        promised = Parts(check.promised)
        versions = Parts(check.versions)
        edits = Parts(check.edits)
        identities = Parts(check.identities)
        indexEntries = Parts(check.indexEntries)
        hasher = check.hasher
        forgotten = check.forgotten
        extractor = check.extractor
        describe = check.describe
    }

    /// Whether the first pass found any difference that must be located.
    var isNeeded: Bool {
        ![chain, promised, versions, edits, identities, indexEntries].allSatisfy(\.chosen.isEmpty)
    }

    /// Ignores faults from the walk, because the first pass has already reported them.
    mutating func fault(_ invariant: Int, _ detail: String) {}

    private mutating func report(_ invariant: Int, _ detail: String) {
        faults.append(LedgerViolation(invariant: invariant, detail: detail))
    }

    // MARK: - Levels

    mutating func visit(_ level: StockLevel, key: LevelKey, names: UInt64) {
        if chain.contains(SlotHash.of(key.rawValue)) { stored[key] = level }
        for (bucket, quantity) in [
            (Bucket.reserved, level.reserved), (Bucket.allotted, level.allotted),
            (Bucket.incoming, level.incoming),
        ] {
            let hash = BalanceHash.of(names, bucket)
            guard promised.contains(hash) else { continue }
            promises[hash, default: Promise(bucket: bucket, name: describe(key))].level = quantity
        }
    }

    mutating func visit(_ record: StoreRecord, key: StoreRecordKey, names: UInt64, name: String) {
        if case .purchasing(.order(let order)) = record, order.isExpected {
            for line in order.lines {
                promise(line.open, Bucket.incoming, line.sku, order.location)
            }
        }
        guard case .allotment(let allotment) = record else { return }
        let hash = BalanceHash.of(names, Bucket.allotted)
        guard promised.contains(hash) else { return }
        let name = describe(LevelKey(rawValue: key.place))
        promises[hash, default: Promise(bucket: Bucket.allotted, name: name)].open +=
            allotment.allotted
    }

    mutating func visit(_ row: JournalRow, bytes: RawSpan) throws(DatabaseError) {
        for movement in row.movements where chain.contains(SlotHash.of(movement.key.rawValue)) {
            follow(movement, row.sequence)
        }
        if let name = row.edited, edits.contains(name.hash) {
            edited[name.hash, default: (0, 0, name.description)].count += 1
        }
        visit(retained: row)
        guard !indexEntries.chosen.isEmpty else { return }
        for term in try extractor.terms(of: row)
        where indexEntries.contains(SlotHash.of(term.rawValue)) {
            expectedIndexEntries.insert(IndexKey(term: term, sequence: row.sequence))
        }
    }

    mutating func visit(retained row: JournalRow) {
        if let name = row.versioned(hasher) { step(name, row) }
        guard !identities.chosen.isEmpty else { return }
        for hash in row.identities(hasher, forgotten: forgotten)
        where identities.contains(SlotHash.of(hash)) {
            wantedIdentities.insert(IdentityKey(hash: hash, sequence: row.sequence))
        }
    }

    mutating func open(_ level: StockLevel, key: LevelKey) {
        if chain.contains(SlotHash.of(key.rawValue)) { moved[key] = level }
    }

    mutating func open(_ name: EditedName, edits count: Int64) {
        if edits.contains(name.hash) {
            edited[name.hash, default: (0, 0, name.description)].count += count
        }
    }

    private mutating func follow(_ movement: Movement, _ sequence: UInt64) {
        let key = movement.key
        let before = moved[key] ?? StockLevel()
        if !before.hasSameBuckets(as: movement.previousLevel), broken.insert(key).inserted {
            report(
                2,
                """
                \(describe(key)): journal row \(sequence) starts from \(movement.previousLevel.buckets), but \
                the previous row left \(before.buckets)
                """
            )
        }
        moved[key] = movement.after
    }

    // MARK: - Versions

    private mutating func step(
        _ name: (hash: UInt64, version: UInt64, text: String),
        _ row: JournalRow
    ) {
        guard versions.contains(name.hash << 1) else { return }
        let before = known[name.hash]?.version ?? (name.text.hasPrefix("sale") ? 1 : 0)
        if name.version != before + 1, row.kind != .reopen {
            report(
                10,
                "\(name.text): journal row \(row.sequence) goes from version \(before) to version \(name.version)"
            )
        }
        known[name.hash] = (name.version, name.text)
    }

    private mutating func settle(_ hash: UInt64, _ version: UInt64, _ text: String) {
        guard versions.contains(hash << 1) else { return }
        let last = known.removeValue(forKey: hash)?.version ?? 0
        if last != version {
            report(10, "\(text) is at version \(version), but the journal ends at version \(last)")
        }
    }

    mutating func visit(_ now: NewestDocument) {
        switch now.document {
        case .reservation(let reservation): visit(reservation, isCarried: now.carrier != nil)
        case .sale(let sale): visit(sale)
        case .transfer(let transfer): visit(transfer)
        }
    }

    private mutating func visit(_ reservation: Reservation, isCarried: Bool) {
        let made = isCarried ? reservation.version : reservation.version &- 1
        // Later rows may still change the reservation, so compare its version at the end.
        if versions.contains(hasher.hash(reservation.id) << 1) {
            settled.append((hasher.hash(reservation.id), made, "reservation \(reservation.id)"))
        }
        guard reservation.isOpen else { return }
        for line in reservation.reservedUnits {
            let bucket = reservation.owner.kind == .store ? Bucket.allotted : Bucket.reserved
            promise(line.quantity, bucket, line.sku, line.location)
        }
    }

    private mutating func promise(
        _ quantity: Int64,
        _ bucket: UInt64,
        _ sku: SKU,
        _ location: LocationID
    ) {
        let hash = BalanceHash.of(VerifyWalk.names(sku, location), bucket)
        guard promised.contains(hash) else { return }
        let name = "\(sku) at \(location)"
        promises[hash, default: Promise(bucket: bucket, name: name)].open += quantity
    }

    private mutating func visit(_ sale: Sale) {
        guard versions.contains(hasher.hash(sale.id) << 1) else { return }
        settled.append((hasher.hash(sale.id), sale.version, "sale \(sale.id)"))
    }

    private mutating func visit(_ transfer: Transfer) {
        if versions.contains(hasher.hash(transfer.id) << 1) {
            settled.append((hasher.hash(transfer.id), transfer.version, "transfer \(transfer.id)"))
        }
        for line in transfer.lines where line.inTransit != 0 {
            promise(line.inTransit, Bucket.incoming, line.sku, transfer.to)
        }
    }

    // MARK: - Edits

    mutating func visit(_ item: Item, key: ItemKey) { edit(item.editedName, item.version) }

    mutating func visit(_ location: Location, key: LocationKey) {
        edit(location.editedName, location.version)
    }

    mutating func visit(_ offer: Offer, key: LevelKey) { edit(offer.editedName, offer.version) }

    private mutating func edit(_ name: EditedName, _ version: UInt64) {
        guard edits.contains(name.hash) else { return }
        edited[name.hash, default: (0, 0, name.description)].version = Int64(version)
    }

    // MARK: - Indexes

    mutating func visit(_ identity: IdentityEntry) {
        guard identities.contains(SlotHash.of(identity.hash)) else { return }
        let key = IdentityKey(hash: identity.hash, sequence: identity.sequence)
        if wantedIdentities.remove(key) == nil {
            report(8, "the identity index has a wrong entry for row \(identity.sequence)")
        }
    }

    mutating func visit(_ entry: JournalIndexEntry) {
        guard indexEntries.contains(SlotHash.of(entry.term.rawValue)) else { return }
        if expectedIndexEntries.remove(IndexKey(term: entry.term, sequence: entry.sequence)) == nil
        {
            report(10, "the journal index has a wrong entry for row \(entry.sequence)")
        }
    }

    // MARK: - Final checks

    /// Runs the comparisons that need all rows, and returns every violation found.
    mutating func finish() -> [LedgerViolation] {
        for key in Set(stored.keys).union(moved.keys).sorted() {
            let level = stored[key] ?? StockLevel()
            let sum = moved[key] ?? StockLevel()
            guard !level.hasSameBuckets(as: sum) else { continue }
            report(
                level.version == sum.version ? 2 : 10,
                "\(describe(key)): the database has \(level.buckets), but the journal gives \(sum.buckets)"
            )
        }
        let promises = promises.values.sorted { ($0.name, $0.bucket) < ($1.name, $1.bucket) }
        for promise in promises where promise.level != promise.open {
            let bucket = ["reserved", "allotted", "incoming"][Int(promise.bucket) - 1]
            report(
                promise.bucket == Bucket.incoming ? 5 : 1,
                "\(promise.name): \(bucket) is \(promise.level), but the open quantities add up to \(promise.open)"
            )
        }
        for (hash, version, text) in settled { settle(hash, version, text) }
        for (_, left) in known.sorted(by: { $0.key < $1.key }) {
            report(
                10,
                "\(left.name) is in the journal at version \(left.version), but has no current state"
            )
        }
        for (_, edit) in edited.sorted(by: { $0.value.name < $1.value.name })
        where edit.count != edit.version {
            report(
                10,
                "\(edit.name) has version \(edit.version), but \(edit.count) edits in the journal"
            )
        }
        for key in wantedIdentities.sorted(by: { $0.sequence < $1.sequence }) {
            report(8, "the identity index lacks an entry for row \(key.sequence)")
        }
        for key in expectedIndexEntries.sorted(by: { $0.sequence < $1.sequence }) {
            report(10, "the journal index lacks an entry for row \(key.sequence)")
        }
        for (kind, parts) in [
            ("levels", chain), ("promises", promised), ("versions", versions), ("edits", edits),
            ("identities", identities), ("traces", indexEntries),
        ] where parts.skipped > 0 {
            report(10, "\(parts.skipped) more groups of \(kind) differ, and were not examined")
        }
        return faults
    }
}
