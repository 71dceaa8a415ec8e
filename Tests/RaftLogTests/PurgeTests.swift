import Doubles
import Raft
import Testing

@testable import RaftLog

@Suite struct `Purging entries from the log's files` {
    private static let secret = Array("Maria da Silva".utf8)

    /// Writes the entries 1 to `last`, about seven per segment, of which those up to `secrets` contain the secret.
    private static func fill(_ log: LogStorage, through last: UInt64, secrets: UInt64) throws {
        for index in 1...last {
            let personal = Entry(term: 1, index: LogIndex(index), kind: .command, payload: secret)
            try log.write(batch(index, [index <= secrets ? personal : entry(index)]))
        }
    }

    private static func filesWithSecret(_ fixture: LogFixture) -> [String] {
        fixture.disk.image().filter { $0.value.firstRange(of: secret) != nil }.keys.sorted()
    }

    @Test(arguments: UInt64(1)...30)
    func `a purge leaves the entries in no segment and no spare`(secrets: UInt64) throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        try Self.fill(log, through: 30, secrets: secrets)
        _ = try log.compact(through: LogIndex(secrets))
        try #require(Self.filesWithSecret(fixture) != [])
        #expect(try log.purge(through: LogIndex(secrets), limit: 30).isDone)
        #expect(Self.filesWithSecret(fixture) == [])
        try log.write(batch(31, [entry(31)]))
        let reopened = try fixture.reopen(after: .everything)
        let first = reopened.reader.firstIndex.rawValue
        #expect(first <= secrets + 8, "later segments must be retained")
        #expect(try reopened.contents() == entries(first...31))
    }

    @Test func `a purge drops no entry beyond its limit, and later writes don't hold it back`()
        throws
    {
        let fixture = LogFixture()
        let log = try fixture.open()
        try Self.fill(log, through: 4, secrets: 2)
        #expect(try !log.purge(through: 2, limit: 3).isDone)
        #expect(try log.contents().count == 4)
        try log.write(batch(5, [entry(5)]))
        #expect(try log.purge(through: 2, limit: 4).isDone)
        #expect(try log.contents() == [entry(5)])
        #expect(Self.filesWithSecret(fixture) == [])
    }

    @Test func `a purge that is repeated after a restart drops nothing more`() throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        try Self.fill(log, through: 2, secrets: 2)
        #expect(try log.purge(through: 2, limit: 2).isDone)
        try log.write(batch(3, entries(3...4)))
        let reopened = try fixture.reopen(after: .everything)
        #expect(try reopened.purge(through: 2, limit: 4).isDone)
        #expect(try reopened.contents() == entries(3...4))
    }

    @Test(arguments: [false, true])
    func `a purge removes the entries that a snapshot has replaced`(restarts: Bool) throws {
        let fixture = LogFixture()
        var log = try fixture.open()
        try Self.fill(log, through: 2, secrets: 2)
        try log.reset(to: LogPosition(index: 100, term: 1))
        if restarts { log = try fixture.reopen(after: .everything) }
        try #require(Self.filesWithSecret(fixture) != [])
        #expect(try log.purge(through: 50, limit: 100).isDone)
        #expect(Self.filesWithSecret(fixture) == [])
        try log.write(batch(3, [entry(101)]))
        #expect(try fixture.reopen(after: .everything).contents() == [entry(101)])
    }

    @Test func `a purge removes entries that a new leader wrote into a later segment`() throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        for index in UInt64(1)...12 { try log.write(batch(index, [entry(index)])) }
        let personal = Entry(term: 2, index: 2, kind: .command, payload: Self.secret)
        try log.write(batch(13, [personal], truncateFrom: 2))
        #expect(try log.purge(through: 2, limit: 2).isDone)
        #expect(Self.filesWithSecret(fixture) == [])
        #expect(try fixture.reopen(after: .everything).lastIndex == 2)
    }

    @Test func `a purge that a power cut interrupts loses no later entry, and can be finished`()
        throws
    {
        for calls in 0... {
            var hasLostPower = false
            for seed in UInt64(0)..<6 {
                let fixture = LogFixture()
                let log = try fixture.open()
                try Self.fill(log, through: 10, secrets: 9)
                fixture.disk.failPower(after: calls)
                _ = try? log.purge(through: 9, limit: 9)
                let isWritten = (try? log.write(batch(11, [entry(11)]))) != nil
                _ = try? log.purge(through: 9, limit: 10)
                hasLostPower = fixture.disk.hasLostPower

                let reopened = try fixture.reopen(after: .arbitrary(seed: seed))
                if isWritten { #expect(try reopened.contents().last == entry(11)) }
                #expect(reopened.lastIndex >= 10)
                #expect(try reopened.purge(through: 9, limit: reopened.lastIndex).isDone)
                #expect(Self.filesWithSecret(fixture) == [])
            }
            if !hasLostPower { break }
        }
    }
}
