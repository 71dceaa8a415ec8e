import LedgerDatabase
import Logging
import NodeInterface
import SQLiteSupport

/// The loop of a node whose database is damaged: it shows nothing until it has a sound one.
extension ReplicaLoop {
    /// The state is damaged, or is being exchanged.
    var isStateAway: Bool { exchange != nil || isDamaged }

    /// Reading or writing the database has failed.
    func stateFailed(_ error: DatabaseError) {
        guard !isStopped, !isDamaged else { return }
        guard error.isDamage else { return stopAfter(ReplicaHalt(error)) }
        step(.stateDamaged((store.damage ?? error).message))
        // With nobody to ask it halts, and before anything more is read.
        if let halt = core.halted { return stopAfter(halt) }
        noteDamage()
    }

    /// Follows the core, which finds damage by itself, too.
    func noteDamage() {
        guard let damage = core.damage, !isDamaged else { return }
        isDamaged = true
        counters.damages += 1
        logger.error(
            "database is damaged; asking for a copy of a sound one",
            metadata: ["store.error": "\(store.damage?.message ?? damage)"]
        )
        releaseState()
        failReaders()
    }

    func healingSamples() -> [NodeMetrics.Sample] {
        [
            NodeMetrics.Sample(
                "estoque_store_damages_total",
                .counter,
                Double(counters.damages),
                help: "Times the database was found damaged."
            ),
            NodeMetrics.Sample(
                "estoque_store_patrols_total",
                .counter,
                Double(counters.patrols),
                help: "Times all pages of the database were read and found sound."
            ),
        ]
    }
}
