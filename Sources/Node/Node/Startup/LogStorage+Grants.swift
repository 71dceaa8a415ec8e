import Ledger
import Raft
import RaftLog

extension LogStorage {
    /// Returns the index of the first entry after `applied` that grants a role, or that can't be read and so might.
    func firstGrant(after applied: LogIndex) -> LogIndex? {
        var next = LogIndex(applied.rawValue + 1)
        while next <= recovered.lastIndex {
            let entries = try? reader.entries(
                from: next,
                through: recovered.lastIndex,
                payloadBytesMax: 1 << 20
            )
            guard let entries, let last = entries.last else { return next }
            if let grant = entries.first(where: \.mayGrant) { return grant.index }
            next = LogIndex(last.index.rawValue + 1)
        }
        return nil
    }
}

extension Entry {
    fileprivate var mayGrant: Bool {
        guard kind == .command else { return false }
        guard let entry = try? LedgerEntry.decode(payload.span.bytes) else { return true }
        guard case .request(let request, digest: _) = entry.content,
            case .setAccess(let change) = request.command
        else { return false }
        return change.role != nil
    }
}
