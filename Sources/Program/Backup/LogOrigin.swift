import Node
import Raft

/// Identifies the log that a backup or an archive file came from.
///
/// Positions are comparable only within one origin.
///
/// Both ids are needed: a restore keeps the ledger id and changes the cluster id, while wiping all nodes does the
/// opposite.
package struct LogOrigin: Hashable, CustomStringConvertible {
    let cluster: String
    let ledger: LedgerID

    package var description: String {
        ledger == .legacy ? "cluster \(cluster)" : "ledger \(ledger) of cluster \(cluster)"
    }
}

extension ArchiveSegment {
    package var origin: LogOrigin { LogOrigin(cluster: cluster, ledger: ledger) }
}
