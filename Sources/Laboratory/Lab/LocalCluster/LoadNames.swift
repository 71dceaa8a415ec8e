import CLI
import Ledger

/// The actor under which the load generator and the demo appear in the ledger.
enum LoadNames {
    static let actor = ClusterProbe.actor
}
