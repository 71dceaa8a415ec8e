import LedgerQueries
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests how the database migrates, indexes, deletes and caches store records.
struct StoreRecordTests {
    @Test
    func `a database of the first release gets the later tables, unless it is only to be copied`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 3)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        let old = try file.openForWriting()
        let tables = "SELECT count(*) FROM sqlite_schema"
        let count = try old.integer(tables)
        try old.execute(
            """
            DROP TABLE settings; DROP TABLE indexed_requests; DROP TABLE recipient; DROP TABLE old_rows;
            DROP TABLE volume; PRAGMA user_version = 5;
            """
        )
        try file.prepare(migrating: false)
        #expect(try old.integer("PRAGMA user_version") == 5 && old.integer(tables) < count)

        try twin.crash()
        #expect(try old.integer("PRAGMA user_version") == 6 && old.integer(tables) == count)
        try twin.apply(.store(.register(history.locations[0])))
        try twin.settle()
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test func `a database with a schema older than 5 is rejected`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try file.prepare()
        try file.openForWriting().execute("PRAGMA user_version = 4")
        let error = #expect(throws: DatabaseError.self) { try file.prepare() }
        #expect(error?.code == .unknownSchema)
    }

    @Test
    func
        `a store's history includes its agent's registration, its facts and its resolved conflicts`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 4)
        for entry in history.opening() { try twin.apply(entry) }
        let store = history.locations[1]
        let before = twin.memory.header.journalSequence
        try twin.apply(.store(.register(store)))
        let unread = UnreadFact(kind: 99, version: 1, payload: [7])
        try twin.apply(.store(.submit(.unknown(unread), at: store)))
        let later = SKU(unchecked: "later")
        let sale = Sell(
            lines: [StockLine(sku: later, location: store, quantity: 1)],
            sale: SaleID(unchecked: "0198c0de-0000-7000-8000-000000000001")
        )
        try twin.apply(.store(.submit(.known(Fact(command: .sell(sale))), at: store, fact: 2)))
        let conflict = try #require(twin.memory.storeRecords(.factConflict).first?.key)
        try twin.apply(
            .store(
                .resolveConflict(
                    ResolveConflict(
                        conflict: conflict,
                        decision: .dismiss,
                        reason: Reference(unchecked: "SEEN")
                    )
                )
            )
        )
        try twin.settle()
        let page = try HistoryReader(file.openReader()).history(
            HistoryQuery(.location(store), order: .oldestFirst)
        ).page
        let kinds = page.entries.filter { $0.row.sequence > before }.map(\.row.kind)
        let expected: [JournalRow.Kind] = [
            .registerStore, .setAsideFact, .submitFacts, .setAsideFact, .submitFacts,
            .resolveConflict,
        ]
        #expect(kinds == expected)
    }

    @Test func `appending a journal row throws if its store can't be looked up for the index`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 4)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        var cold = try file.openState()
        try twin.apply(.store(.register(history.locations[1])))
        let row = try #require(twin.memory.journal.last)
        try file.openForWriting().execute("ALTER TABLE location RENAME TO elsewhere")
        #expect(throws: DatabaseError.self) { try cold.append(row) }
    }

    @Test func `deleting runs of store records leaves the neighbouring records intact`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        let keys = [(1, 1), (1, 2), (2, 1)].flatMap { store, epoch in
            (1...12).map { StoreRecordKey.fact(LocationKey(store), epoch, $0) }
        }
        let link = StoreRecord.fact(hash: .start, fate: [])
        for key in keys { twin.state.setStoreRecord(link, key: key) }
        try twin.settle()
        // The fourth and fifth keys, like the last two, have consecutive sequence numbers but another epoch or store.
        let gone = [1, 2, 3, 5, 12 + 6, 12 + 8, 24 + 9].map { keys[$0] }
        for key in gone { twin.state.setStoreRecord(nil, key: key) }
        try twin.settle()
        var stored = try file.openState()
        for key in keys {
            #expect(try stored.storeRecord(key) == (gone.contains(key) ? nil : link))
        }
    }

    @Test func `the hashes of facts do not evict other store records from the cache`() throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        (limits.storeRecordsMax, limits.factLinksMax) = (8, 8)
        var twin = try Twin(directory.database(limits: limits))
        let agent = StoreRecordKey.agent(LocationKey(1))
        #expect(try twin.state.storeRecord(agent) == nil)
        for sequence in 1...100 as ClosedRange<UInt64> {
            let key = StoreRecordKey.fact(LocationKey(1), 1, sequence)
            twin.state.setStoreRecord(.fact(hash: .start, fate: []), key: key)
            if sequence.isMultiple(of: 4) { try twin.settle() }
        }
        #expect(twin.state.storeRecords.peek(agent) != nil)
        #expect(twin.state.factLinks.count == 8)
    }

    @Test
    func
        `a search for a level's reservations stops after the same number of rows in SQLite as in memory`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.indexSegmentRows = 1_000
        var twin = try Twin(directory.database(limits: limits))
        var history = RandomHistory(seed: 5)
        for entry in history.opening() { try twin.apply(entry) }
        let (sku, place) = (history.skus[2], history.locations[0])
        try twin.apply(.store(.reserve(.hold(0, sku, place))))
        let item = try #require(twin.memory.itemKey(sku))
        let location = try #require(twin.memory.locationKey(place))
        let key = LevelKey(location: location, item: item)
        for number in 1..<LedgerLimits.promiseRowsMax + 2 {
            let hold = Reserve.hold(number, sku, place)
            try twin.apply(.store(.reserve(hold)))
            try twin.apply(.store(.release(Release(reservation: hold.reservation))))
            if number.isMultiple(of: 700) { try twin.settle() }
            guard number >= LedgerLimits.promiseRowsMax - 2 else { continue }
            let found = try twin.state.promises(at: key, reserved: .max, limit: 9)
            #expect(found == twin.memory.promises(at: key, reserved: .max, limit: 9))
            #expect(found.isEmpty == (number >= LedgerLimits.promiseRowsMax))
        }
    }
}

extension LedgerEntry {
    /// Wraps a command in an entry whose request id is derived from the command.
    fileprivate static func store(_ command: Command) -> LedgerEntry {
        let id = RequestID(unchecked: "store-\(command.label)")
        let request = Request(id: id, actor: Actor(unchecked: "agent"), command: command)
        return .request(request, stamp: LogTime(microseconds: 0))
    }
}

extension Command {
    fileprivate static func register(_ store: LocationID) -> Command {
        .registerStore(RegisterStore(location: store, instance: Reference(unchecked: "database")))
    }

    /// Returns the submission of one fact, whose chain hash is just its sequence number.
    fileprivate static func submit(
        _ content: SubmittedFact.Content,
        at store: LocationID,
        fact sequence: UInt64 = 1
    ) -> Command {
        .submitFacts(
            SubmitFacts(
                location: store,
                epoch: 1,
                firstSequence: sequence,
                previousHash: FactHash(words: (0, 0, 0, sequence - 1)),
                facts: [
                    SubmittedFact(
                        hash: FactHash(words: (0, 0, 0, sequence)),
                        claimedTime: LogTime(microseconds: 5),
                        content: content
                    )
                ]
            )
        )
    }

    /// A label that is different for each command in these tests.
    fileprivate var label: String {
        switch self {
        case .reserve(let command): "reserve-\(command.reservation)"
        case .release(let command): "release-\(command.reservation)"
        case .submitFacts(let command): "submit-\(command.firstSequence)"
        default: "\(kind)"
        }
    }
}

extension Reserve {
    fileprivate static func hold(_ number: Int, _ sku: SKU, _ place: LocationID) -> Reserve {
        Reserve(
            reservation: ReservationID(unchecked: "hold-\(number)"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "somebody")),
            lines: [StockLine(sku: sku, location: place, quantity: 1)],
            ttl: Milliseconds(600_000)
        )
    }
}
