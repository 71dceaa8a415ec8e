import Ledger
package import LedgerStore
package import Raft

extension StoreFile {
    /// Entries between two checkpoints, which closing the database makes.
    private static let entriesAtOnce = 250_000

    /// Applies entries to a database that no node has open.
    ///
    /// - Parameter entries: Gives some that begin at an index, and none at the end.
    /// - Throws: What `entries` does, or why they can't be applied.
    package func apply(_ entries: (LogIndex) throws -> [Entry]) throws {
        while try applySome(entries) {}
    }

    /// False at the end.
    private func applySome(_ entries: (LogIndex) throws -> [Entry]) throws -> Bool {
        var state = try openState()
        let writer = try openWriter()
        var changes = LedgerChanges()
        var membership = writer.header.membership
        var count = 0
        while count < Self.entriesAtOnce {
            let some = try entries(LogIndex(state.header.position.rawValue).next)
            guard let last = some.last else { return false }
            for entry in some {
                let effect = try state.take(entry, changes: &changes)
                if let members = effect.members { membership = Membership.encode(members) }
            }
            changes.removeAll()
            let generation = state.seal(term: last.term.rawValue, membership: membership)
            try writer.write([generation])
            state.committed(through: generation.number)
            count += some.count
        }
        return true
    }
}
