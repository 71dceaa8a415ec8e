import Ledger
import LedgerDatabase
import TestSupport
import Testing

/// Tests that after a crash the database holds exactly a prefix of the log, with the matching position.
struct RecoveryTests {
    @Test(arguments: [0, 1, 3, 7])
    func `after a crash the database has exactly the write batches that were committed`(
        writtenCount: Int
    ) throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database(limits: EqualityTests.tiny))
        var history = RandomHistory(seed: 11)
        var prefixes = [twin.memory]
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<8 {
            for _ in 0..<20 { try twin.apply(history.next()) }
            twin.seal()
            prefixes.append(twin.memory)
        }
        for _ in 0..<writtenCount { try twin.writeNext() }

        let reader = try twin.file.openReader()
        let expected = prefixes[writtenCount]
        let header = try reader.header()
        #expect(header.ledger == expected.header)
        #expect(header.term == (writtenCount == 0 ? 0 : 3))
        #expect(try reader.digest() == expected.digest())
        let state = try twin.file.openState()
        #expect(state.header == expected.header)
        #expect(state.earliestExpiry == expected.earliestExpiry)
    }

    @Test func `a reopened database continues from its last committed state`() throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        var history = RandomHistory(seed: 5)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<4 {
            for _ in 0..<100 { try twin.apply(history.next()) }
            try twin.settle()
            try twin.crash()
            try twin.compareAll(history)
        }
        #expect(try twin.file.openReader().digest() == twin.memory.digest())
    }

    @Test func `the database's header has the term and membership of the last write batch`() throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var state = try file.openState()
        let writer = try file.openWriter()
        let first = state.seal(term: 7, membership: [9, 8])
        let second = state.seal(term: 8, membership: [])
        try writer.write([first])
        #expect(try file.prepare().membership == [9, 8])
        try writer.write([second])
        #expect(try file.prepare() == DatabaseHeader(term: 8, membership: []))
    }
}
