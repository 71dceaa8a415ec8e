import LedgerDatabase
import Raft
import RaftTransport

/// Keeps two ledgers with one cluster id apart (rules 19 and 30).
extension ReplicaLoop {
    /// Passes the ledger's identity on to the handshake and the volumes, once the first entry is applied.
    func noteLedger() {
        guard ledger == nil, core.appliedIndex > 0, !isStateAway else { return }
        let identity = core.configuration.configuration.ledger
        ledger = identity
        network.demand(ledger: identity)
        store.shelf.assign(to: identity)
    }

    /// Halts if a peer's refusal shows that this node's data directory has replaced an earlier one.
    ///
    /// Otherwise two wiped nodes would elect each other, and serve an empty ledger. A peer is believed only if the
    /// settings name it and this directory has never worked with it, so that a machine left over from another ledger
    /// can't stop a cluster by taking a member's address.
    func haltIfWiped(refusedBy peer: NodeID, _ refusal: RaftTransport.Refusal) {
        guard refusal.reason == .wrongLedger || PeerDirectory.reportsWipe(refusal),
            peers.isInSettings(peer), neighbours.marks[peer] == DiskWatermark()
        else { return }
        stopAfter(
            .wentBackInTime(
                """
                this data directory was wiped, or \(peer) is left over from another ledger (\(peer) reports: \
                \(refusal.text)). To keep the ledger of \(peer), add a node with a new name in this one's place: \
                estoque cluster replace \(core.id) NAME=HOST:PORT; if most nodes were wiped, use `estoque node \
                recover` on \(peer). To give that ledger up, stop \(peer) and delete its data before you start this \
                node again
                """
            )
        )
    }
}
