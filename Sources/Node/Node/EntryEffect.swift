import Ledger
import Raft

/// What an entry of the log came to.
struct EntryEffect {
    /// Of a command.
    var answer: Answer?
    /// A digest is wanted of the state exactly here.
    var isBoundary = false
    /// Who the members are from here on, if the entry says so.
    var members: LoggedConfiguration?
}

extension ReplicaState {
    /// Applies an entry, the next one behind the state's position; `decoded` is its payload, if that was read already.
    mutating func take(
        _ entry: Entry,
        decoded: LedgerEntry? = nil,
        changes: inout LedgerChanges
    ) throws(ReplicaHalt) -> EntryEffect {
        let position = Position(entry.index.rawValue)
        var effect = EntryEffect()
        switch entry.kind {
        case .command:
            let command: LedgerEntry
            do {
                command = try decoded ?? LedgerEntry.decode(entry.payload.span.bytes)
            } catch {
                throw .unreadableEntry(entry.index, "\(error)")
            }
            do {
                let outcome = try LedgerRules.apply(
                    command,
                    at: position,
                    to: &self,
                    changes: &changes
                )
                effect.answer = outcome.answer
                effect.isBoundary = outcome.boundary != nil
            } catch {
                throw ReplicaHalt(error)
            }
        case .noop:
            header.position = position
        case .configuration:
            header.position = position
            let members: Configuration
            do {
                members = try Configuration(payload: entry.payload)
            } catch {
                throw .unreadableEntry(entry.index, "\(error)")
            }
            guard members.level <= EntryLevel.newest.rawValue else {
                throw .unreadableEntry(entry.index, "entries of level \(members.level)")
            }
            effect.members = LoggedConfiguration(index: entry.index, configuration: members)
        default:
            throw .unreadableEntry(entry.index, "kind \(entry.kind.rawValue)")
        }
        return effect
    }
}
