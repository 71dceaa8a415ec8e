import Foundation
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing
import Threads

@testable import Ledger
@testable import LedgerDatabase

/// A shop with numbered customers, whose text can be recognized in the bytes of any file.
struct OrderShop {
    static let lamp = SKU(unchecked: "lamp")
    static let place = LocationID(unchecked: "north")
    static let lines = [StockLine(sku: lamp, location: place, quantity: 1)]
    static let price = Money(amount: 500, currency: "EUR")

    let directory: TemporaryDirectory
    var twin: Twin
    let reader: DatabaseReader
    var day: UInt32 = 0
    /// The version whose rules apply to the next entries.
    var featureVersion: FeatureVersion
    var handlesMeasured = false
    private var facts: UInt64 = 0

    init(
        featureVersion: FeatureVersion = .newest,
        pageBytes: Int = 4_096,
        archive: VolumeArchive? = nil,
        volumeDays: UInt32? = nil,
        changingLimits change: (inout DatabaseLimits) -> Void = { _ in }
    ) throws {
        var limits = DatabaseLimits()
        limits.pageBytes = pageBytes
        limits.cutRows = 64
        limits.volumeBlockBytes = 2_048
        limits.indexSegmentRows = 256
        limits.volumeRoundMilliseconds = 5
        limits.checkpointMilliseconds = 5
        limits.checkpointPauseMilliseconds = 5
        limits.completedRows = 8
        change(&limits)
        directory = try TemporaryDirectory()
        var archive = archive ?? VolumeArchive(beside: directory.path("ledger.db"))
        archive.days = volumeDays
        let file = DatabaseFile(
            path: directory.path("ledger.db"),
            cluster: "test",
            limits: limits,
            checksumVFS: ChecksumVFS(),
            archive: archive
        )
        try file.reopenChecksums()
        twin = try Twin(file)
        reader = try file.openReader()
        self.featureVersion = featureVersion
        if featureVersion < .thirdRelease {
            try twin.writer.connection.execute("PRAGMA secure_delete = OFF")
        }
        try send(
            .upsertItem(UpsertItem(sku: Self.lamp, title: "Lamp", price: 500, currency: "EUR"))
        )
        try send(.upsertLocation(UpsertLocation(id: Self.place, name: "North")))
        let stock = StockLine(sku: Self.lamp, location: Self.place, quantity: 100_000)
        try send(.receive(Receive(lines: [stock])))
        try send(
            .registerStore(RegisterStore(location: Self.place, instance: .init(unchecked: "a")))
        )
    }

    var now: LogTime { LogTime(microseconds: 1_700_000_000_000_000).advanced(by: .days(day)) }

    static func id(_ customer: Int) -> ReservationID {
        ReservationID(unchecked: "order-\(customer)")
    }

    /// Returns a customer's recipient, whose every part consists of the customer's mark, such as `<<17>>`.
    static func recipient(_ customer: Int) -> Recipient {
        let mark = "<<\(customer)>>"
        return Recipient(
            name: String(repeating: mark, count: 1 + customer % 7),
            contact: "\(mark)@example.com",
            address: String(repeating: mark, count: customer % 3 == 0 ? 0 : customer % 29)
        )
    }

    /// Applies a command, which must be accepted.
    mutating func send(_ command: Command) throws {
        var request = Request(
            id: RequestID(unchecked: "r\(twin.log.count)"),
            actor: Actor(unchecked: "till"),
            command: command
        )
        request.handlesMeasured = handlesMeasured
        var entry = try twin.withCopies(.request(request, stamp: now), reader)
        entry.featureVersion = featureVersion
        try twin.apply(entry)
        let outcome = twin.log.last?.applied.answer?.outcome
        try #require(outcome?.isRefusal == false, "\(String(describing: outcome))")
    }

    mutating func order(_ customer: Int, for recipient: Recipient? = nil) throws {
        let id = Self.id(customer)
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "cart-\(customer)"))
        try send(
            .reserve(Reserve(reservation: id, owner: owner, lines: Self.lines, ttl: .init(60_000)))
        )
        try send(
            .confirm(Confirm(reservation: id, recipient: recipient ?? Self.recipient(customer)))
        )
    }

    mutating func fulfill(_ customer: Int) throws {
        try send(.fulfill(Fulfill(reservation: Self.id(customer))))
    }

    /// Pays for an order and hands it over, so that it can retire.
    mutating func complete(_ customer: Int) throws {
        try send(
            .markPaid(
                MarkPaid(reservation: Self.id(customer), payment: Reference(unchecked: "card"))
            )
        )
        try fulfill(customer)
    }

    mutating func erase(_ customers: some Sequence<Int>) throws {
        try send(.eraseRecipients(EraseRecipients(orders: customers.map(Self.id))))
    }

    static func payment(_ receipt: String) -> Payment {
        Payment(
            receipt: Reference(unchecked: receipt),
            currency: "EUR",
            tenders: [Payment.Part(label: Payment.cash, amount: price.amount)]
        )
    }

    /// Reports a sale at the store's till; by default, its id is `sale-` and the receipt number.
    mutating func sell(receipt: String, id: String? = nil) throws {
        let sell = Sell(lines: Self.lines, sale: SaleID(unchecked: id ?? "sale-\(receipt)"))
        let fact = Fact(command: .sell(sell), prices: [Self.price], payment: Self.payment(receipt))
        facts += 1
        let submitted = SubmittedFact(
            hash: FactHash(words: (facts, 1, 2, 3)),
            claimedTime: now,
            content: .known(fact)
        )
        let command = SubmitFacts(
            location: Self.place,
            epoch: 1,
            firstSequence: facts,
            previousHash: facts == 1 ? .start : FactHash(words: (facts - 1, 1, 2, 3)),
            facts: [submitted]
        )
        try send(.submitFacts(command))
    }

    /// Advances by `days` with one sale per day, and then archives old rows if `archiving` is true.
    mutating func pass(days: Int, archiving: Bool = true) throws {
        for _ in 0..<days {
            day += 1
            try send(.sell(Sell(lines: Self.lines)))
        }
        try twin.settle()
        while archiving, try twin.keep(reader) {}
    }

    /// Leaves the file as 0.2.0 would have, without the tables that the migration fills.
    func forgetMigration() throws {
        for table in [
            "indexed_requests", "old_receipt", "recipient", "recipient_text", "recipient_free",
        ] {
            try twin.writer.connection.execute("DROP TABLE \(table)")
        }
    }

    /// Stores the first entry of feature version 9.
    mutating func adoptStoreLinks() throws {
        featureVersion = .newest
        try twin.crash()
        try send(.sell(Sell(lines: Self.lines)))
        try twin.settle()
    }

    /// Runs the redaction of old rows, and stops it after `steps` tasks; returns false if it was stopped.
    @discardableResult
    func upgrade(steps: Int = .max, areAllMigrated: Bool = true) throws -> Bool {
        var left = steps
        let upgrade = OldRowRedaction(
            reader: reader,
            perform: { [twin] task throws(DatabaseError) in
                guard left > 0 else { throw DatabaseError(.cancelled, "the test stops here") }
                left -= 1
                try twin.writer.perform(task)
            },
            areAllMigrated: areAllMigrated
        )
        do {
            try upgrade.run()
            return true
        } catch  where error.code == .cancelled {
            return false
        }
    }

    /// Runs a node's database threads until `isDone`, and until the write-ahead log holds no erased text.
    mutating func runThreads(
        source: @escaping VolumeManager.Source = { _, _, _, answer in answer(.nobody) },
        until isDone: (DatabaseReader) throws -> Bool = { _ in true }
    ) async throws {
        let file = twin.file
        let progress = DatabaseProgress(try file.prepare())
        let writer = try DatabaseWriter(file, progress: progress) { _ in }
        let checkpointer = try Checkpointer(file, progress: progress) { result in
            if case .failure(let error) = result { Issue.record(error) }
        }
        let manager = VolumeManager(file, writer: writer, source: source) { _, failure in
            if let failure { Issue.record(failure) }
        }
        twin.seal()
        for batch in twin.sealed { writer.enqueue(batch) }
        do {
            defer {
                manager.stop()
                writer.stop()
                checkpointer.stop(abandoning: true)
            }
            try await eventually("the threads have done their work") { [twin, reader] in
                try progress.committed == twin.memory.header.position && isDone(reader)
                    && progress.monitor.current.isWriting == false && !progress.logHoldsErasedText
            }
        }
        twin.writer = try file.openWriter()
        try twin.crash()
    }

    /// Returns the sorted names of all files in the directory of volumes.
    func volumeFiles() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: twin.file.archive.directory).sorted()
    }

    /// Returns the customers whose marks are in any file of the directory, or in the unpacked parts of any volume.
    func customersInFiles() throws -> Set<Int> {
        var found: Set<Int> = []
        for folder in [directory.path(""), twin.file.archive.directory] {
            for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
                // Closing a descriptor of the database releases this process's locks, but no other process uses it.
                guard let data = FileManager.default.contents(atPath: "\(folder)/\(name)") else {
                    continue
                }
                let bytes =
                    name.contains(".volume") ? try Self.unpacked([UInt8](data)) : [UInt8](data)
                found.formUnion(Self.marks(in: bytes))
            }
        }
        return found
    }

    private static func unpacked(_ volume: [UInt8]) throws -> [UInt8] {
        func number(at offset: Int, bytes: Int) -> Int {
            volume[offset..<offset + bytes].reversed().reduce(0) { $0 << 8 | Int($1) }
        }
        let end = volume.count - VolumeFormat.trailerBytes
        return try (0..<number(at: end, bytes: 8)).flatMap { index in
            let entry = end - (index + 1) * VolumeFormat.Entry.bytes
            let start = number(at: entry + 24, bytes: 8)
            let packed = Array(volume[start..<start + number(at: entry + 32, bytes: 4)])
            return try #require(VolumeFormat.unpack(packed, to: number(at: entry + 36, bytes: 4)))
        }
    }

    static func marks(in bytes: [UInt8]) -> Set<Int> {
        var found: Set<Int> = []
        bytes.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress else { return }
            var start = 0
            while let hit = memchr(base + start, 0x3C, bytes.count - start) {
                start = UnsafeRawPointer(hit) - base + 1
                guard start < bytes.count, bytes[start] == 0x3C else { continue }
                let text = String(decoding: bytes[(start + 1)...].prefix(8), as: UTF8.self)
                let digits = text.prefix { $0.isASCII && $0.isNumber }
                if text.dropFirst(digits.count).hasPrefix(">>"), let number = Int(digits) {
                    found.insert(number)
                }
            }
        }
        return found
    }

    /// Checks the invariants, and that both ways of computing the digest agree with the ledger in memory.
    func verify() throws {
        let report = try reader.verify()
        let digest = twin.memory.digest(redactingRecipients: featureVersion >= .thirdRelease)
        #expect(report.violations == [])
        #expect(report.digest == digest)
        #expect(try reader.digest() == digest)
    }

    func orders(ofContact customer: Int) throws -> [ReservationID] {
        try reader.orders { $0.contact == Self.recipient(customer).contact }
    }
}
