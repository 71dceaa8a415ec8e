import Ledger
import Raft

/// Snapshots of the ledger at some positions, from which any other state is rebuilt by applying the committed log.
struct Milestones {
    private var snapshots: [(position: Position, state: SimulatedLedgerState)] = []
    private let distance: UInt64 = 512

    init() { snapshots.append((Position(0), SimulatedLedgerState())) }

    /// Returns whether a position is far enough past the last snapshot to take another.
    func isWanted(at position: Position) -> Bool {
        let last = snapshots.last?.position.rawValue ?? 0
        return position.rawValue >= last + distance
    }

    /// Keeps a snapshot if one is due, which makes the owner's next change pay for a copy-on-write.
    mutating func keep(_ state: SimulatedLedgerState) {
        guard isWanted(at: state.header.position) else { return }
        snapshots.append((state.header.position, state))
    }

    /// Rebuilds the ledger at a committed position.
    func state(at position: Position, _ log: CommittedLog) throws(Violation) -> SimulatedLedgerState
    {
        var place = snapshots.count - 1
        while snapshots[place].position > position { place -= 1 }
        var state = snapshots[place].state
        var changes = LedgerChanges()
        while state.header.position < position {
            let next = state.header.position.rawValue + 1
            guard let entry = log.entry(at: LogIndex(next)) else {
                throw Violation(
                    .recovery,
                    "the ledger was stored at \(position.rawValue), which was "
                        + "not committed"
                )
            }
            try Self.apply(entry, to: &state, &changes)
            changes.removeAll()
        }
        return state
    }

    private static func apply(
        _ entry: Entry,
        to state: inout SimulatedLedgerState,
        _ changes: inout LedgerChanges
    ) throws(Violation) {
        let position = Position(entry.index.rawValue)
        guard entry.kind == .command else {
            state.header.position = position
            return
        }
        do {
            let command = try LedgerEntry.decode(entry.payload.span.bytes)
            _ = LedgerRules.apply(command, at: position, to: &state, changes: &changes)
        } catch {
            throw Violation(.oneHistory, "entry \(entry.index) can't be read: \(error)")
        }
    }
}
