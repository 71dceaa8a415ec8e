import Ledger
package import LedgerDatabase
package import Raft
import Replica

extension LedgerID {
    static func random() -> LedgerID {
        LedgerID(high: .random(in: .min ... .max), low: .random(in: 1 ... .max))
    }

    /// Reads the ledger id from a database header, and fails if the database has applied no entry yet.
    package init?(of header: DatabaseHeader) {
        guard header.ledger.position.rawValue > 0 else { return nil }
        self = Membership.decode(header.membership)?.configuration.ledger ?? .legacy
    }
}

extension VolumeArchive {
    /// Ties the volume archive to a ledger; nil means that the ledger's identity isn't known yet.
    package func assign(to ledger: LedgerID?) {
        setLedgerSuffix(ledger.map { $0 == .legacy ? "" : "-\($0)" })
    }
}
