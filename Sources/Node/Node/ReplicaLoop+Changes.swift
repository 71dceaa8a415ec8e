import JournalFeed
import Ledger
import LedgerDatabase
import Raft

/// What the loop tells those who follow the ledger, and those who read it from the database.
extension ReplicaLoop {
    /// The names of items and locations that the turn has created or changed.
    func changedNames() -> ChangedNames {
        var names = ChangedNames()
        let changes = core.changes
        guard !isStateAway, !changes.items.isEmpty || !changes.locations.isEmpty
        else { return names }
        do {
            for key in changes.items { names.skus[key] = try core.state.item(key)?.sku }
            for key in changes.locations {
                names.locations[key] = try core.state.location(key)?.id
            }
        } catch {
            stateFailed(error)
        }
        return names
    }

    /// Lets followers have the turn's rows, once the readers' view shows them too.
    func publishChanges(_ names: ChangedNames) {
        guard !isStateAway else { return }
        let last = shared.changes.last
        shared.changes.publish(
            withCore { $0.state.appendedRows(after: last) },
            names,
            applied: Position(core.appliedIndex.rawValue),
            stored: storedPosition
        )
    }

    /// A transaction goes to the database; only at the end of what is applied is it as complete as that.
    func noteSealed(_ sealed: Core.Sealed) {
        var completeAsOf = [marks.lastSealed, sealed.completeAsOf].compactMap { $0 }.max()
        if sealed.position.rawValue == core.appliedIndex.rawValue {
            completeAsOf = core.isSoleAuthority ? SystemClock.monotonic() : core.completeAsOf
        }
        marks.sealed(at: sealed.position, completeAsOf: completeAsOf)
    }

    func noteStored() {
        marks.stored(through: storedPosition)
        shared.publish(
            storedCompleteAsOf: marks.completeAsOf,
            isStored: storedPosition.rawValue == core.appliedIndex.rawValue
        )
    }
}
