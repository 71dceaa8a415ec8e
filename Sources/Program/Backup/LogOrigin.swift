import Node
import Raft

/// The log that a backup or an archive file was taken from.
///
/// Positions are comparable only within one origin.
///
/// A restore keeps the ledger's identity and changes the cluster's id. Wiping all nodes does the opposite.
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
