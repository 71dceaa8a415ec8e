import Node
import Raft

/// The log that a backup or an archive file was taken from.
///
/// Positions are comparable only within one origin.
///
/// A restore keeps the ledger's identity and changes the cluster's id. Wiping all nodes does the opposite.
struct LogOrigin: Hashable, CustomStringConvertible {
    let cluster: String
    let ledger: LedgerID

    var description: String {
        ledger == .legacy ? "cluster \(cluster)" : "ledger \(ledger) of cluster \(cluster)"
    }
}

extension ArchivePiece {
    var origin: LogOrigin { LogOrigin(cluster: cluster, ledger: ledger) }
}
