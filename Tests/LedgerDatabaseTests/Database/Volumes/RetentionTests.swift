import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests that answers expire after a day and leave the identity index, without any visible effect.
struct RetentionTests {
    private func identities(_ file: DatabaseFile) throws -> [IdentityEntry] {
        let connection = try file.openForReading(cacheBytes: 1 << 20)
        let rows = try connection.prepare(
            "SELECT entries FROM identity UNION ALL SELECT entries FROM identity_pending"
        )
        var entries: [IdentityEntry] = []
        while try rows.step() {
            try rows.withBytes(0) { bytes throws(DatabaseError) in
                for index in 0..<(try IdentityLeaf.count(bytes)) {
                    entries.append(IdentityLeaf.entry(bytes, at: index))
                }
            }
        }
        return entries
    }

    @Test
    func `expired answers leave the identity index, while reservations, sales and transfers stay`()
        throws
    {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database(limits: EqualityTests.tiny))
        var history = RandomHistory(seed: 77)
        for entry in history.opening() { try twin.apply(entry) }
        for step in 0..<400 {
            try twin.apply(history.next())
            if step % 20 == 0 { try twin.settle() }
        }
        try twin.settle()
        let before = twin.memory.header.journalSequence
        let old = try identities(twin.file).filter { $0.hash & IdentityHasher.permanent == 0 }
        #expect(old.count > 300)
        #expect(twin.state.rememberedAnswers.count == before)

        history.pass(hours: 25)
        for step in 0..<600 {
            try twin.apply(history.next())
            if step % 20 == 0 { try twin.settle() }
            if step % 200 == 0 { try twin.compareAll(history) }
            if step == 300 { try twin.crash() }
        }
        try twin.settle()
        try twin.compareAll(history)
        #expect(
            twin.state.rememberedAnswers.count <= twin.memory.header.journalSequence - before + 16
        )
        let left = try identities(twin.file).filter {
            $0.hash & IdentityHasher.permanent == 0 && $0.sequence <= before
        }
        // Some expired entries remain, in leaves that no merge has rewritten since.
        #expect(left.count < old.count / 4, "\(left.count) of \(old.count)")
        try twin.crash()
        try twin.compareAll(history)
        #expect(try twin.file.openReader().digest() == twin.memory.digest())
    }
}
