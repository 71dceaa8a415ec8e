import Ledger
import LedgerDatabase
import LedgerVerify
import TestSupport
import Testing

/// Tests that a burst of holds expires in the same batches whether or not they are cached.
struct BurstExpiryTests {
    private static let holds = 200
    private let shop = LocationID(unchecked: "shop")
    private let skus = (0..<70).map { SKU(unchecked: "good-\($0)") }

    private func lines(_ count: Int, of units: Quantity) -> [StockLine] {
        skus.prefix(count).map { StockLine(sku: $0, location: shop, quantity: units) }
    }

    private func name(_ number: Int) -> ReservationID { ReservationID(unchecked: "hold-\(number)") }

    /// Creates holds of various sizes that all expire within the ledger's first two seconds.
    private func fill(_ twin: inout Twin, _ random: inout SplitMix) throws {
        try twin.run(.upsertLocation(UpsertLocation(id: shop, name: "Shop")))
        for sku in skus { try twin.run(.upsertItem(UpsertItem(sku: sku, title: "Good"))) }
        try twin.run(.receive(Receive(lines: lines(skus.count, of: 1_000))))
        let lengths = [1, 1, 1, 1, 2, 3, 30, 64, 65, 70]
        for number in 0..<Self.holds {
            let hold = Reserve(
                reservation: name(number),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "somebody")),
                lines: lines(lengths[Int.random(in: lengths.indices, using: &random)], of: 1),
                ttl: Milliseconds(1_000)
            )
            try twin.run(.reserve(hold))
        }
    }

    @Test(arguments: [1, 2] as [UInt64])
    func `each hold of a burst expires exactly once despite crashes, and the database stays valid`(
        seed: UInt64
    ) throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database(limits: HistoryTests.small))
        var random = SplitMix(seed: seed)
        try fill(&twin, &random)
        let stamp = LogTime(microseconds: 2_000_000)
        var step = 0
        while twin.memory.earliestExpiry != nil {
            step += 1
            try #require(step < 200)
            let late = name(Int.random(in: 0..<Self.holds, using: &random))
            let request = Request(
                id: RequestID(unchecked: "late-\(step)"),
                actor: Actor(unchecked: "till"),
                command: .confirm(Confirm(reservation: late))
            )
            var entry =
                Int.random(in: 0..<3, using: &random) == 0
                ? LedgerEntry(stamp: stamp, content: .tick) : .request(request, stamp: stamp)
            entry.featureVersion = .pacedExpiry
            try twin.apply(entry)
            if step % 7 == 0 { try twin.crash() }
            if step % 11 == 0 {
                try twin.settle()
                #expect(try twin.file.openReader().verify().violations == [])
            }
        }
        #expect(step > 11)
        #expect(twin.memory.journal.count { $0.kind == .expire } == Self.holds)
        #expect(LedgerAudit.check(twin.memory) == [])
    }
}
