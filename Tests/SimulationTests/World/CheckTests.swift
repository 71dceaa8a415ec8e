import Ledger
import Raft
import Testing

@testable import Simulation

/// Tests that each of the simulator's checks detects the violation that it exists for.
@Suite struct `The simulator's invariant checks` {
    private func entry(_ index: UInt64, _ term: UInt64, _ text: String = "") -> Entry {
        Entry(term: Term(term), index: LogIndex(index), kind: .command, payload: Array(text.utf8))
    }

    private let members = Configuration(voters: ["n1", "n2", "n3"]) ?? .empty

    @Test func `two logs with the same index and term but different contents are detected`() throws
    {
        var registry = LogRegistry()
        let one = try registry.note(entry(1, 1, "a"), after: LogTrail.origin)
        let other = try registry.note(entry(1, 2, "b"), after: LogTrail.origin)
        let second = try registry.note(entry(2, 3), after: one)
        #expect(try registry.note(entry(2, 3), after: one) == second)
        #expect(throws: Violation.self) { try registry.note(entry(2, 3), after: other) }
        #expect(throws: Violation.self) {
            try registry.note(entry(1, 1, "c"), after: LogTrail.origin)
        }
    }

    @Test func `a recovered disk may lack only a suffix of the writes that were not durable`()
        throws
    {
        var registry = LogRegistry()
        var record = NodeRecord()
        let committed = CommittedLog(bootstrapConfiguration: members)
        for number in 1...3 as ClosedRange<UInt64> {
            let batch = PersistBatch(
                ticket: Ticket(number),
                hardState: HardState(term: Term(number)),
                entries: [entry(number, number)]
            )
            try record.issue(batch, &registry, committed)
        }
        record.becameDurable(through: 1)
        for last in 1...3 as ClosedRange<UInt64> {
            var found = record
            let lost = try recover(&found, last: last, term: last)
            #expect(lost == Int(3 - last))
        }
        // These must fail: less than was durable, a term without its entry, and logs that were never written.
        for (last, term) in [(0, 0), (1, 2), (2, 1), (2, 3)] as [(UInt64, UInt64)] {
            var found = record
            #expect(throws: Violation.self) { try recover(&found, last: last, term: term) }
        }
    }

    private func recover(_ record: inout NodeRecord, last: UInt64, term: UInt64) throws -> Int {
        try record.recover(
            hardState: HardState(term: Term(term)),
            last: LogPosition(index: LogIndex(last), term: Term(last)),
            hash: record.issued.log.hash(at: LogIndex(last)) ?? 0,
            CommittedLog(bootstrapConfiguration: members)
        )
    }

    @Test
    func `a request may appear in the log at most once for each attempt that was not refused`()
        throws
    {
        let request = Request(
            id: RequestID(unchecked: "q"),
            actor: Actor(unchecked: "client"),
            command: .release(Release(reservation: ReservationID(unchecked: "r")))
        )
        var payload: [UInt8] = []
        LedgerEntry.encode(request, into: &payload)
        let log = [1, 2].map {
            Entry(term: 1, index: LogIndex($0), kind: .command, payload: payload)
        }
        let wish = ClientIntent(request, requestedAt: .zero)
        var book = AttemptTracker()
        book.handedIn(wish)
        book.handedIn(wish)
        try book.check(log)
        book.refused(wish)
        try book.check([log[0]])
        #expect(throws: Violation.self) { try book.check(log) }
    }

    @Test func `two different votes of one node in one term are detected`() throws {
        var record = NodeRecord()
        try record.voted(for: "n1", in: 3)
        try record.voted(for: "n1", in: 3)
        try record.voted(for: "n2", in: 4)
        #expect(throws: Violation.self) { try record.voted(for: "n2", in: 3) }
    }

    @Test func `conflicting commits, and a new leader without a committed entry, are detected`()
        throws
    {
        var registry = LogRegistry()
        var log = LogTrail()
        for index in 1...3 as ClosedRange<UInt64> {
            let hash = try registry.note(entry(index, 1), after: log.lastHash)
            log.append(hash, term: 1)
        }
        var other = log
        other.truncate(from: 3)
        other.append(try registry.note(entry(3, 2), after: other.lastHash), term: 2)

        var committed = CommittedLog(bootstrapConfiguration: members)
        #expect(try committed.extend(through: 2, of: log, in: 1, registry))
        #expect(try !committed.extend(through: 2, of: other, in: 2, registry))
        #expect(try committed.extend(through: 3, of: log, in: 3, registry))
        #expect(throws: Violation.self) {
            _ = try committed.extend(through: 3, of: other, in: 3, registry)
        }
        try committed.check(leader: log, of: 4)
        // This leader is valid, because the third entry wasn't committed before its term.
        try committed.check(leader: other, of: 3)
        #expect(throws: Violation.self) { try committed.check(leader: other, of: 4) }
    }

    @Test func `a membership change whose majorities need not overlap is detected`() throws {
        let joint = try #require(Configuration(voters: ["n1", "n4"], outgoing: members.voters))
        let left = try #require(Configuration(voters: ["n1", "n4"], retired: ["n2", "n3"]))
        let learner = try #require(Configuration(voters: members.voters, learners: ["n4"]))
        #expect(try follow([learner, members, joint, left]) == left)
        #expect(throws: Violation.self) { try follow([left]) }
        #expect(throws: Violation.self) { try follow([joint, members]) }
    }

    @Test
    func `a falling feature version, or a paced entry below its feature version, is detected`()
        throws
    {
        let level = FeatureVersion.pacedExpiry.rawValue
        let raised = try #require(Configuration(voters: members.voters, level: level))
        #expect(throws: Violation.self) { try follow([raised, members]) }
        var tick: [UInt8] = []
        LedgerEntry(stamp: LogTime(microseconds: 1), content: .tick, featureVersion: .pacedExpiry)
            .encode(into: &tick)
        #expect(try follow([raised], then: tick) == raised)
        #expect(throws: Violation.self) { try follow([members], then: tick) }
    }

    /// Commits the configurations in order followed by a command, and returns the last configuration.
    private func follow(
        _ configurations: [Configuration],
        then command: [UInt8] = []
    ) throws -> Configuration {
        var registry = LogRegistry()
        var log = LogTrail()
        var committed = CommittedLog(bootstrapConfiguration: members)
        for (place, payload) in (configurations.map(\.encoded) + [command]).enumerated() {
            let entry = Entry(
                term: 1,
                index: LogIndex(UInt64(place) + 1),
                kind: place < configurations.count ? .configuration : .command,
                payload: payload
            )
            log.append(try registry.note(entry, after: log.lastHash), term: 1)
            _ = try committed.extend(through: entry.index, of: log, in: 1, registry)
        }
        return committed.configuration
    }
}
