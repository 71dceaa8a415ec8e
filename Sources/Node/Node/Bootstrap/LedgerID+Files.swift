import Ledger
package import LedgerDatabase
package import Raft
import Replica

extension LedgerID {
    static func random() -> LedgerID {
        LedgerID(high: .random(in: .min ... .max), low: .random(in: 1 ... .max))
    }

    /// The identity in a database's header; nil if the database has applied no entry.
    package init?(of header: DatabaseHeader) {
        guard header.ledger.position.rawValue > 0 else { return nil }
        self = Membership.decode(header.membership)?.configuration.ledger ?? .legacy
    }
}

extension VolumeArchive {
    /// Makes this the directory of a ledger, or of one that is not known yet.
    package func assign(to ledger: LedgerID?) {
        setLedgerSuffix(ledger.map { $0 == .legacy ? "" : "-\($0)" })
    }
}
