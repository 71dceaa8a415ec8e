import Foundation
import Ledger
import LedgerDatabase
import Reports
import SQLiteSupport
import TestSupport
import Testing

/// A small chain's ledger in SQLite, with a clock that the test sets, and the reports about it.
final class Chain {
    let directory: TemporaryDirectory
    let file: DatabaseFile
    let readers: ReaderPool
    private(set) var service: ReportService
    var now = time("2026-03-01T12:00:00Z")
    /// The version whose rules apply to the next entries.
    var featureVersion = FeatureVersion.newest
    private(set) var state: SQLiteLedgerState
    private let writer: TransactionWriter
    private var facts: [LocationID: UInt64] = [:]
    private var ids = 0

    var path: String { directory.path("reports.sqlite") }

    /// Creates three items and three stores with agents, and receives `units` of each item at each store.
    init(units: Quantity = 1_000, volumeDays: UInt32? = nil) throws {
        directory = try TemporaryDirectory()
        var archive = VolumeArchive(beside: directory.path("ledger.db"))
        archive.days = volumeDays
        file = DatabaseFile(path: directory.path("ledger.db"), cluster: "test", archive: archive)
        state = try file.openState()
        writer = try file.openWriter()
        readers = ReaderPool(file, threads: 1, jobsMax: 16)
        service = ReportService(
            path: directory.path("reports.sqlite"),
            readers: readers,
            slice: .seconds(600)
        )
        for (sku, price) in [(SKU.tea, 650), (.pot, 2_000), (.cup, 333)] {
            try send(
                .upsertItem(
                    UpsertItem(sku: sku, title: "A \(sku)", price: Int64(price), currency: "EUR")
                )
            )
        }
        for (id, zone) in [
            (LocationID.lisbon, "Europe/Lisbon"), (.tokyo, "Asia/Tokyo"),
            (.santiago, "America/Santiago"),
        ] {
            try setZone(zone, of: id)
            try send(
                .registerStore(RegisterStore(location: id, instance: Reference(unchecked: "till")))
            )
            guard units > 0 else { continue }
            try send(
                .receive(Receive(lines: [SKU.tea, .pot, .cup].map { line($0, units, at: id) }))
            )
        }
    }

    deinit { readers.stop() }

    func setZone(_ zone: String, of id: LocationID) throws {
        var edit = UpsertLocation(id: id, name: "Shop \(id)", sellsOnline: true)
        edit.timeZone = zone
        try send(.upsertLocation(edit))
    }

    /// Returns an identifier that this chain hasn't used.
    func newID() -> String {
        ids += 1
        return "id-\(ids)"
    }

    /// Applies a command, which must be accepted unless `isRefused`.
    func send(_ command: Command, isRefused: Bool? = false) throws {
        var request = Request(
            id: RequestID(unchecked: newID()),
            actor: Actor(unchecked: "test"),
            command: command
        )
        request.handlesMeasured = featureVersion >= .thirdRelease
        var entry = LedgerEntry.request(request, stamp: now)
        entry.featureVersion = featureVersion
        var changes = LedgerChanges()
        let position = Position(state.header.position.rawValue + 1)
        try state.beginReads()
        defer { state.endReads() }
        let applied = try LedgerRules.apply(entry, at: position, to: &state, changes: &changes)
        let outcome = try #require(applied.answer?.outcome)
        try #require(isRefused ?? outcome.isRefusal == outcome.isRefusal, "\(outcome)")
        if case .facts(let receipt) = outcome {
            try #require(!receipt.fates[0].contains(.quarantined))
        }
    }

    /// Reports a fact that happened at `claimed` by the store's clock, or else now.
    func report(_ fact: Fact, at location: LocationID, claimed: LogTime? = nil) throws {
        try #require(fact.violations(at: location) == [])
        let sequence = facts[location, default: 0] + 1
        facts[location] = sequence
        let submitted = SubmittedFact(
            hash: FactHash(words: (sequence, 1, 2, 3)),
            claimedTime: claimed ?? now,
            content: .known(fact)
        )
        let previous = sequence == 1 ? FactHash.start : FactHash(words: (sequence - 1, 1, 2, 3))
        try send(
            .submitFacts(
                SubmitFacts(
                    location: location,
                    epoch: 1,
                    firstSequence: sequence,
                    previousHash: previous,
                    facts: [submitted]
                )
            )
        )
    }

    /// Sells at a till, which reports unit prices and a payment.
    @discardableResult
    func sell(
        _ lines: [(sku: SKU, units: Quantity, price: Int64)],
        at location: LocationID = .lisbon,
        claimed: LogTime? = nil,
        discount: Int64 = 0,
        currency: String = "EUR"
    ) throws -> SaleID {
        let id = SaleID(unchecked: newID())
        let total = lines.reduce(0) { $0 + $1.units * $1.price }
        let fact = Fact(
            command: .sell(
                Sell(lines: lines.map { line($0.sku, $0.units, at: location) }, sale: id)
            ),
            prices: lines.map { Money(amount: $0.price, currency: currency) },
            payment: payment(total - discount, discount: discount, currency: currency)
        )
        try report(fact, at: location, claimed: claimed)
        return id
    }

    /// Reserves and confirms a web order.
    func order(_ lines: [StockLine]) throws -> ReservationID {
        let id = ReservationID(unchecked: newID())
        try send(reserve(lines, id: id))
        try send(.confirm(Confirm(reservation: id)))
        return id
    }

    func reserve(_ lines: [StockLine], id: ReservationID? = nil) -> Command {
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "cart"))
        let id = id ?? ReservationID(unchecked: newID())
        return .reserve(
            Reserve(reservation: id, owner: owner, lines: lines, ttl: Milliseconds(60_000))
        )
    }

    func payment(_ amount: Int64, discount: Int64 = 0, currency: String = "EUR") -> Payment {
        Payment(
            receipt: Reference(unchecked: newID()),
            currency: currency,
            tenders: [Payment.Part(label: Payment.cash, amount: amount)],
            discounts: discount == 0
                ? [] : [Payment.Part(label: Reference(unchecked: "SALE"), amount: discount)]
        )
    }

    /// Writes the applied entries to the ledger's database.
    func store() throws {
        let batch = state.seal(term: 1, membership: [])
        try writer.write([batch])
        state.committed(through: batch.number)
    }

    /// Moves the rows before the retention's horizon out of the database, and drops them if `isDropping`.
    func archive(isDropping: Bool = false) throws {
        try store()
        let reader = try file.openReader()
        while let sealed = try reader.sealVolume() {
            try writer.perform(.record(sealed))
            while try reader.rows.cut().sequence < sealed.end.sequence { try writer.perform(.cut) }
        }
        let cut = try reader.rows.cut().sequence
        try #require(cut > 0)
        if isDropping { try file.archive.drop(through: cut) }
    }

    /// Replaces the service, as a restart of the node does, after `change` has had a chance to alter the closed file.
    func restart(
        slice: Duration = .seconds(600),
        timeout: Duration = .seconds(600),
        _ change: () throws -> Void = {}
    ) throws {
        readers.suspend()
        service = ReportService(path: path, readers: readers, slice: slice, timeout: timeout)
        try change()
        readers.resume()
    }

    func run<Value: Sendable>(
        _ edit: (inout ReportQuery) -> Void = { _ in },
        _ compute: @escaping @Sendable (ReportReader) throws -> Value
    ) async throws -> Report<Value> {
        try store()
        var query = ReportQuery(now: now)
        edit(&query)
        return try await service.report(query) { (reader) throws(DatabaseError) in
            do { return try compute(reader) } catch {
                throw error as? DatabaseError ?? DatabaseError(.sqlite, "\(error)")
            }
        }
    }

    /// Returns the figures of the days in the last year that have any.
    func days(at location: LocationID? = nil, of sku: SKU? = nil) async throws -> [Day: Figures] {
        let report = try await run {
            ($0.days, $0.locations, $0.sku) = (365, location.map { [$0] }, sku)
        } _: {
            try $0.salesByDay()
        }
        return Dictionary(
            uniqueKeysWithValues: zip(report.period, report.value).filter { $1 != Figures() }
        )
    }

    func total(at location: LocationID? = nil, of sku: SKU? = nil) async throws -> Figures {
        try await days(at: location, of: sku).values.reduce(into: Figures()) { $0.add($1) }
    }

    /// Returns a ranking's rows under names such as `tea@lisbon`, or `tea` if they have no location.
    func named<Value>(_ rows: [Ranked<Value>]) async throws -> [(name: String, value: Value)] {
        zip(try await service.labels(of: rows.map(\.key)), rows).map { label, row in
            (
                (label.item.sku?.text ?? label.item.group)
                    + (label.location.map { "@\($0.id)" } ?? ""), row.value
            )
        }
    }
}

extension SKU {
    static let tea = SKU(unchecked: "tea")
    static let pot = SKU(unchecked: "pot")
    static let cup = SKU(unchecked: "cup")
}

extension LocationID {
    static let lisbon = LocationID(unchecked: "lisbon")
    static let tokyo = LocationID(unchecked: "tokyo")
    static let santiago = LocationID(unchecked: "santiago")
}

func line(_ sku: SKU, _ units: Quantity, at location: LocationID = .lisbon) -> StockLine {
    StockLine(sku: sku, location: location, quantity: units)
}

func time(_ text: String) -> LogTime {
    guard let date = try? Date(text, strategy: .iso8601) else {
        preconditionFailure("\(text) is not a time")
    }
    return LogTime(seconds: Int64(date.timeIntervalSince1970))
}

func day(_ text: String) -> Day { time(text + "T00:00:00Z").seconds / Day.seconds }
