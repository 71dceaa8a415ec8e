import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests the row cache and the in-memory index of open holds.
struct MemoryTests {
    @Test func `the cache never evicts an uncommitted row`() {
        var cache = RowCache<UInt64, UInt64>(countMax: 4)
        for key in 0..<10 as Range<UInt64> { _ = cache.write(key * 2, for: key, batch: 1) }
        for key in 10..<20 as Range<UInt64> { _ = cache.write(key * 2, for: key, batch: 2) }
        for key in 100..<200 as Range<UInt64> { cache.insert(0, for: key) }
        #expect((0..<20 as Range<UInt64>).allSatisfy { cache.peek($0) == $0 * 2 })
        cache.committed = 1
        for key in 200..<400 as Range<UInt64> { cache.insert(0, for: key) }
        #expect((0..<10 as Range<UInt64>).allSatisfy { cache.peek($0) == nil })
        #expect((10..<20 as Range<UInt64>).allSatisfy { cache.peek($0) == $0 * 2 })
        // The cache has not grown much beyond its limit plus the pinned rows.
        #expect(cache.count < 40)
    }

    @Test func `a row that is pinned on a read stays cached until that write batch is committed`() {
        var cache = RowCache<UInt64, UInt64>(countMax: 1)
        cache.insert(7, for: 7, pinning: 3)
        cache.insert(8, for: 8)
        #expect(cache.find(8, pinning: 3) == 8)
        for key in 10..<50 as Range<UInt64> { cache.insert(0, for: key) }
        #expect(cache.peek(7) == 7)
        #expect(cache.peek(8) == 8)
        cache.committed = 3
        for key in 50..<90 as Range<UInt64> { cache.insert(0, for: key) }
        #expect(cache.peek(7) == nil)
        #expect(cache.peek(8) == nil)
    }

    @Test
    func
        `a cache write reports whether it is the row's first in the batch, and the previous value`()
    {
        var cache = RowCache<UInt64, String>(countMax: 4)
        func first(_ written: RowCache<UInt64, String>.Written) -> String?? {
            if case .first(let previous) = written { .some(previous?.value) } else { nil }
        }
        #expect(first(cache.write("a", for: 1, batch: 1)) == .some(nil))
        #expect(first(cache.write("b", for: 1, batch: 1)) == nil)
        #expect(first(cache.write("c", for: 1, batch: 2)) == .some("b"))
    }

    @Test func `released holds are removed from the index of open holds`() {
        var holds = OpenHolds()
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "c"))
        for key in 1...20_000 as ClosedRange<UInt64> {
            var reservation = Reservation(
                id: ReservationID(unchecked: "r\(key)"),
                owner: owner,
                state: .held,
                lines: [],
                expireTime: LogTime(microseconds: 1_000_000 - key),
                maxExpireTime: LogTime(microseconds: .max),
                orderReference: nil,
                version: 1
            )
            holds.update(reservation, previous: nil, key: key)
            guard key > 10 else { continue }
            let held = reservation
            reservation.state = .released
            holds.update(reservation, previous: held, key: key)
        }
        #expect(holds.count(of: owner) == 10)
        #expect(holds.firstExpiry == Expiry(time: LogTime(microseconds: 999_990), key: 10))
        #expect(holds.takeChanges().filter { !$0.bytes.isEmpty }.map(\.chunk) == [0])
    }
}
