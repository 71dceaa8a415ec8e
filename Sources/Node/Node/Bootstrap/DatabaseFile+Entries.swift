package import Ledger
package import LedgerDatabase
import LedgerMachine
package import Raft
import Replica

extension DatabaseFile {
    /// The number of entries to apply before the database is closed, which checkpoints its WAL.
    private static let entriesAtOnce = 250_000

    /// Applies log entries to a database that no node has open.
    /// - Parameters:
    ///   - entries: Returns a batch of entries that starts at the given index, or an empty batch at the end.
    ///   - answered: Receives the ledger's answer to each request.
    /// - Throws: Any error from `entries`, or the reason why an entry can't be applied.
    package func apply(
        _ entries: (LogIndex) throws -> [Entry],
        answered: (LogIndex, Answer) -> Void = { _, _ in }
    ) throws {
        while try applySome(entries, answered) {}
    }

    /// Applies about `entriesAtOnce` entries, and returns false once there are no more.
    private func applySome(
        _ entries: (LogIndex) throws -> [Entry],
        _ answered: (LogIndex, Answer) -> Void
    ) throws -> Bool {
        var machine = LedgerMachine(try openState())
        let writer = try openWriter()
        var membership = writer.header.membership
        var count = 0
        while count < Self.entriesAtOnce {
            let some = try entries(LogIndex(machine.state.header.position.rawValue).next)
            guard let last = some.last else { return false }
            for (offset, entry) in some.enumerated() {
                if let members = try LedgerMachine<SQLiteLedgerState>.membership(setBy: entry) {
                    membership = Membership.encode(members)
                }
                if let answer = try machine.apply(some, at: offset).output {
                    answered(entry.index, answer)
                }
            }
            machine.changes.removeAll()
            let batch = machine.seal(term: last.term.rawValue, membership: membership)
            try writer.write([batch])
            machine.state.committed(through: batch.number)
            count += some.count
        }
        return true
    }
}
