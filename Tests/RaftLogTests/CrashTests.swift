import Doubles
import Raft
import RaftLog
import Testing

@Suite struct `Rule 1: a batch is written atomically and in order` {
    @Test func `a crash at any byte of a write never leaves its entries without its term and vote`()
        throws
    {
        let prepared = LogFixture()
        try prepared.open().write(
            batch(1, entries(1...3, term: 4), hardState: HardState(term: 4, vote: "n1"))
        )
        let image = prepared.disk.image()
        let write = batch(
            1,
            entries(3...4, term: 5),
            truncateFrom: 3,
            hardState: HardState(term: 5, vote: "n3")
        )

        var retained = 0
        var outcomes: Set<Int> = []
        while true {
            let fixture = LogFixture(disk: FaultyFileSystem(image: image))
            let log = try fixture.open()
            try log.append([write])
            let total = fixture.disk.unsyncedBytes
            guard retained <= total else { break }
            let reopened = try fixture.reopen(after: .afterBytes(retained))
            let contents = try reopened.contents()
            if retained == total {
                #expect(contents == entries(1...2, term: 4) + entries(3...4, term: 5))
            }
            if contents.contains(where: { $0.term == 5 }) {
                #expect(reopened.hardState == HardState(term: 5, vote: "n3"))
            } else {
                #expect(contents == entries(1...3, term: 4))
                #expect(reopened.hardState == HardState(term: 4, vote: "n1"))
            }
            outcomes.insert(contents.count)
            retained += 1
        }
        #expect(outcomes == [3, 4])
    }

    @Test
    func `a write whose sectors reach the disk in any order is recovered completely or not at all`()
        throws
    {
        let prepared = LogFixture(limits: LogLimits(segmentBytes: 16 << 10))
        try prepared.open().write(batch(1, entries(1...3)))
        let image = prepared.disk.image()
        var outcomes: Set<LogIndex> = []
        for seed in UInt64(0)..<200 {
            let fixture = LogFixture(disk: FaultyFileSystem(image: image), limits: prepared.limits)
            let log = try fixture.open()
            // Two writes before one sync: parts of the second may reach the disk although the first does not.
            try log.append([batch(1, entries(4...9, bytes: 300))])
            try log.append([batch(2, entries(10...20, bytes: 300))])
            let reopened = try fixture.reopen(after: .arbitrary(seed: seed))
            let last = reopened.lastIndex
            #expect([3, 9, 20].contains(last))
            #expect(try reopened.contents().map(\.index) == Array(1...last))
            outcomes.insert(last)
            // The discarded tail must not reappear, whatever is written over it next.
            try reopened.write(batch(1, [entry(last.rawValue + 1, term: 2)]))
            let again = try fixture.reopen(after: .everything)
            #expect(again.lastIndex == last.next)
            #expect(again.recovered.report.tornTail == nil)
        }
        #expect(outcomes == [3, 9, 20])
    }

    @Test
    func `a crash at any byte of a segment's first write leaves that write complete or absent`()
        throws
    {
        let prepared = LogFixture()
        let first = try prepared.open()
        try first.write(batch(1, entries(1...15)))
        try first.close()
        let image = prepared.disk.image()
        var retained = 0
        var outcomes: Set<LogIndex> = []
        while true {
            let fixture = LogFixture(disk: FaultyFileSystem(image: image))
            let log = try fixture.open()
            try log.append([batch(1, entries(16...20))])
            #expect(log.reader.segmentCount == 2)
            guard retained <= fixture.disk.unsyncedBytes else { break }
            let reopened = try fixture.reopen(after: .afterBytes(retained))
            outcomes.insert(reopened.lastIndex)
            #expect(try reopened.contents() == entries(1...reopened.lastIndex.rawValue))
            retained += 1
        }
        #expect(retained > 192 && outcomes == [15, 20])
    }

    @Test func `a crash around the start of a new segment loses no synced entry`() throws {
        for seed in UInt64(0)..<150 {
            let fixture = LogFixture()
            let log = try fixture.open()
            var durable: UInt64 = 0
            for index in UInt64(1)...UInt64(20 + seed % 20) {
                try log.append([batch(index, [entry(index)])])
                if index % 3 == seed % 3 {
                    try log.sync()
                    durable = index
                }
            }
            let reopened = try fixture.reopen(after: .arbitrary(seed: seed))
            let last = reopened.lastIndex.rawValue
            #expect(last >= durable)
            #expect(try reopened.contents() == (last > 0 ? entries(1...last) : []))
        }
    }

    @Test func `a crash at any point of creating the log leaves a directory that can be opened`()
        throws
    {
        for failing in 0..<12 {
            for seed in UInt64(0)..<8 {
                let fixture = LogFixture()
                fixture.disk.failSync(after: failing)
                _ = try? fixture.open(incarnation: 1)
                fixture.disk.failSync(after: .max)
                fixture.disk.crash(.arbitrary(seed: seed))
                let log = try fixture.open(incarnation: 2)
                #expect(try log.contents() == [])
                try log.write(batch(1, entries(1...2)))
                #expect(try fixture.reopen(after: .everything).contents() == entries(1...2))
            }
        }
    }
}

@Suite struct `Rule 13: writes complete in order` {
    @Test func `the durable ticket advances only to the last batch that was synced`() throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        try log.append([batch(1, entries(1...1)), batch(2, entries(2...2))])
        #expect((log.writtenTicket, log.durableTicket) == (2, 0))
        try log.sync()
        try log.append([batch(3, entries(3...3))])
        #expect((log.writtenTicket, log.durableTicket) == (3, 2))
        #expect(try fixture.reopen(after: .everything).contents() == entries(1...2))
    }

    @Test(arguments: 0..<6)
    func `a crash after repeated overwrites never brings back entries older than the last sync`(
        syncedBatches: Int
    ) throws {
        let schedule = [
            batch(1, entries(1...3, term: 1), hardState: HardState(term: 1)),
            // A second leader overwrites those entries, and a third overwrites them again.
            batch(2, entries(2...3, term: 2), truncateFrom: 2, hardState: HardState(term: 2)),
            batch(3, truncateFrom: 2, hardState: HardState(term: 3)),
            batch(4, entries(2...2, term: 3)),
            batch(5, [entry(3, term: 3), entry(4, term: 3)]),
        ]
        let states = [
            [], entries(1...3), entries(1...1) + entries(2...3, term: 2), entries(1...1),
            entries(1...1) + entries(2...2, term: 3), entries(1...1) + entries(2...4, term: 3),
        ]
        for seed in UInt64(0)..<20 {
            let fixture = LogFixture()
            let log = try fixture.open()
            for (position, batch) in schedule.enumerated() {
                try log.append([batch])
                if position + 1 == syncedBatches { try log.sync() }
            }
            #expect(log.durableTicket == Ticket(UInt64(syncedBatches)))
            let contents = try fixture.reopen(after: .arbitrary(seed: seed)).contents()
            #expect(states[syncedBatches...].contains(contents))
        }
    }
}

@Suite struct `Rule 17: the log accepts no write after a failed one` {
    @Test
    func `after one failed sync the log refuses all further writes, even if the disk works again`()
        throws
    {
        let fixture = LogFixture()
        let log = try fixture.open()
        try log.write(batch(1, entries(1...2)))
        try log.append([batch(2, entries(3...3))])
        fixture.disk.failSync(of: ".segment")
        let error = #expect(throws: LogError.self) { try log.sync() }
        guard case .disk = error else {
            Issue.record("\(String(describing: error))")
            return
        }
        for _ in 0..<3 {
            #expect(throws: LogError.self) { try log.sync() }
            #expect(throws: LogError.self) { try log.append([batch(3, entries(4...4))]) }
            #expect(throws: LogError.self) { try log.settle() }
            #expect(throws: LogError.self) { _ = try log.compact(through: 2) }
            #expect(throws: LogError.self) { try log.reset(to: .init(index: 9, term: 9)) }
        }
        #expect(log.durableTicket == 1)
        try log.close()
        #expect(log.durableTicket == 1)
    }

    @Test(arguments: [0, 1, 40])
    func `an I/O error on a write stops the log, and leaves earlier entries intact`(
        keptBytes: Int
    ) throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        try log.write(batch(1, entries(1...2)))
        fixture.disk.failWrite(of: ".segment", keptBytes: keptBytes)
        #expect(throws: LogError.self) { try log.append([batch(2, entries(3...3))]) }
        #expect(throws: LogError.self) { try log.sync() }
        #expect(log.durableTicket == 1)
        #expect(try fixture.reopen(after: .nothing).contents() == entries(1...2))
    }

    @Test func `recovery rewrites entries that a failed sync left only in the page cache`() throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        try log.write(batch(1, entries(1...2)))
        try log.append([batch(2, entries(3...4))])
        fixture.disk.failSync(of: ".segment")
        #expect(throws: LogError.self) { try log.sync() }
        // The restarted process finds data in the page cache that never reached the disk.
        let second = try fixture.reopen(after: .nothing)
        #expect(second.lastIndex == 4)
        #expect(second.recovered.report.rewrittenBytes > 0)
        // The node may now acknowledge what it found, so a power cut must not lose it.
        #expect(try fixture.reopen(after: .everything).contents() == entries(1...4))
    }
}
