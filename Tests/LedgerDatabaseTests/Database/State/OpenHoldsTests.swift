import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase

struct OpenHoldsTests {
    private static func owner(_ number: UInt64) -> Owner {
        Owner(kind: .customer, reference: Reference(unchecked: "cart-\(number)"))
    }

    /// The strides make neighbouring keys share a chunk, or diverge at each depth of the tree.
    @Test(arguments: [1, 37, 3_001, 200_003, 1 << 40] as [UInt64])
    func
        `the index of open holds agrees with a plain dictionary, even after being saved and reloaded`(
            stride: UInt64
        ) throws
    {
        var generator = SplitMix(seed: stride)
        var holds = OpenHolds()
        var open: [UInt64: Reservation] = [:]
        var disk: [UInt64: [UInt8]] = [:]
        var touched: Set<UInt64> = []
        for step in 1...3_000 {
            let any = generator.next() % 150 * stride
            let key = generator.next() % 4 == 0 ? holds.firstExpiry?.key ?? any : any
            let reservation = Reservation(
                id: ReservationID(unchecked: "r\(key)"),
                owner: open[key]?.owner ?? Self.owner(generator.next() % 60),
                state: [.held, .held, .confirmed, .released][Int(generator.next() % 4)],
                lines: [],
                expireTime: LogTime(microseconds: generator.next() % 50),
                maxExpireTime: LogTime(microseconds: 50),
                orderReference: nil,
                version: 1
            )
            holds.update(reservation, previous: open[key], key: key)
            if open[key] != nil || reservation.isOpen { touched.insert(HoldChunk.chunk(of: key)) }
            open[key] = reservation.isOpen ? reservation : nil
            if step.isMultiple(of: 10) {
                let rows = holds.takeChanges()
                try #require(rows.map(\.chunk) == touched.sorted())
                for row in rows { disk[row.chunk] = row.bytes }
                touched = []
            }
            if step.isMultiple(of: 500) {
                holds = OpenHolds()
                for (number, bytes) in disk { try holds.load(chunk: number, bytes) }
            }
            let held = open.filter { $0.value.state == .held }
            try #require(
                holds.firstExpiry == held.map { Expiry(time: $1.expireTime, key: $0) }.min()
            )
            try #require(holds.state(of: any) == open[any]?.state)
            let asked = Self.owner(generator.next() % 60)
            let count = holds.count(of: asked)
            try #require(count == open.values.count { $0.owner == asked })
        }
    }

    @Test func `the hold tree has no branches left after all its holds are removed`() {
        var tree = HoldTree()
        let keys = (0..<100 as Range<UInt64>).map { $0 * $0 * $0 * 64 }
        let hold = HoldChunk.Hold(slot: 0, owner: 0, expireTime: HoldChunk.never)
        for key in keys { tree.set(hold, for: key) }
        tree.takeChanges { _, chunk in #expect(chunk.holds.count == 1) }
        for key in keys { tree.set(nil, for: key) }
        tree.takeChanges { _, chunk in #expect(chunk.holds.isEmpty) }
        #expect(tree.isEmpty)
    }

    @Test func `the table of owners grows across pages and reuses the numbers of removed owners`() {
        var owners = HoldOwners()
        let early = (0..<10_000).map { owners.add(Self.owner($0)) }
        for number in early[2_000...] { owners.remove(number) }
        let late = (10_000..<21_000).map { owners.add(Self.owner($0)) }
        #expect(late.sorted() == Array(2_000..<13_000))
        #expect(late.map { owners[$0] } == (10_000..<21_000).map(Self.owner))
        #expect([1_999, 2_000, 20_999].map { owners.count(of: Self.owner($0)) } == [1, 0, 1])
    }

    @Test func `an owner that is removed and added again gets a single entry with the right count`()
    {
        var owners = HoldOwners()
        let numbers = [1, 2].map { owners.add(Self.owner($0)) }
        #expect(owners.count(of: Self.owner(1)) == 1)
        for number in numbers { owners.remove(number) }
        for _ in 0..<2 {
            _ = owners.add(Self.owner(1))
        }
        #expect(owners.count(of: Self.owner(1)) == 2)
    }
}
