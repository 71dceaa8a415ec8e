import AgentCore
import Ledger
import SQLiteSupport
import StoreAgent
import TestSupport
import Testing

/// These tests commit directly, because with a running service the last transaction may or may not be an
/// acknowledgement.
@Suite("The write-ahead log of an agent that crashed")
struct DamagedLogTests {
    private static let name = "agent.db-wal"
    private static let frameBytes = 24 + 4_096

    /// Appends `count` facts in one transaction.
    @discardableResult
    private func add(_ count: UInt64, to rows: SQLiteAgentRows) throws -> [OutboxRow] {
        var head = try rows.head()
        var samples = RowSamples(seed: head.sequence)
        var writes = AgentWrites()
        writes.facts = (1...count).map { samples.fact(head.sequence + $0) }
        head.sequence += count
        head.hash = try #require(writes.facts.last).hash
        writes.records[.head] = .head(head)
        try rows.commit(writes)
        return writes.facts
    }

    /// Returns the states that a power cut during a transaction can leave: any frame may be missing, and the log may
    /// end before or inside any frame.
    private func tear(_ count: UInt64, in folder: Folder) throws -> [Folder] {
        let rows = try RowsTests.open(folder)
        let before = folder.afterDeath()
        let old = Folder.read(before.file(Self.name))
        try add(count, to: rows)
        let new = withExtendedLifetime(rows) { Folder.read(folder.file(Self.name)) }
        let holes = old + repeatElement(0, count: max(0, new.count - old.count))
        var logs: [[UInt8]] = []
        for start in stride(from: 32, to: new.count, by: Self.frameBytes) {
            let frame = start..<start + Self.frameBytes
            guard holes[frame] != new[frame] else { continue }
            var holed = new
            holed[frame] = holes[frame]
            logs.append(holed)
            for end in [start, start + Self.frameBytes / 2] {
                logs.append(Array(new[..<end] + old.dropFirst(end)))
            }
        }
        #expect(logs.count >= 6)
        return logs.map { log in
            let copy = before.afterDeath()
            Folder.write(log, to: copy.file(Self.name))
            return copy
        }
    }

    /// Returns the files that a killed agent leaves after committing six facts, one per transaction.
    private func lives() throws -> (folder: Folder, reported: [OutboxRow]) {
        let folder = Folder()
        let rows = try RowsTests.open(folder)
        let reported = try (0..<6).flatMap { _ in try add(1, to: rows) }
        return withExtendedLifetime(rows) { (folder.afterDeath(), reported) }
    }

    @Test(
        "After a bit flip in the write-ahead log, the database either has every confirmed fact or refuses to open"
    )
    func refusesOrKeeps() throws {
        let (folder, reported) = try lives()
        let log = Folder.read(folder.file(Self.name))
        #expect(log.count > 4_096 * 12)
        var random = SplitMix(seed: 3)
        var refused = 0
        for trial in 0..<60 {
            let copy = folder.afterDeath()
            var damaged = log
            // Flip a bit in the header, in the last frames, or anywhere.
            let place =
                switch trial % 3 {
                case 0: Int.random(in: 0..<32, using: &random)
                case 1: Int.random(in: log.count - 9_000..<log.count, using: &random)
                default: Int.random(in: 0..<log.count, using: &random)
                }
            damaged[place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
            Folder.write(damaged, to: copy.file(Self.name))
            do {
                let kept = try RowsTests.open(copy).facts(after: 0, limit: 100)
                #expect(kept == reported, "after a bit flipped at \(place)")
            } catch let error as DatabaseError {
                #expect(error.code == .corrupt, "\(error)")
                refused += 1
            }
        }
        #expect(refused > 40)
    }

    @Test("A torn last transaction, which no till was answered for, doesn't count as damage")
    func takesTornTails() throws {
        let (folder, reported) = try lives()
        for copy in try tear(1, in: folder) {
            #expect(try RowsTests.open(copy).facts(after: 0, limit: 100) == reported)
        }
    }

    @Test(
        "A second torn transaction, written over the frames of a longer torn one, doesn't count as damage"
    )
    func takesTornTailsTwice() throws {
        let (folder, reported) = try lives()
        for first in try tear(200, in: folder) {
            for second in try tear(1, in: first) {
                #expect(try RowsTests.open(second).facts(after: 0, limit: 300) == reported)
            }
        }
    }
}
