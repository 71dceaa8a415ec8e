package import LedgerModel

/// Counters of the events in one or more store agent simulations.
package struct AgentStatistics: Equatable, Sendable {
    package var worlds = 0
    package var steps = 0
    package var simulatedNanoseconds: UInt64 = 0
    /// The number of till requests that succeeded.
    package var done = 0
    package var refused = 0
    package var unanswered = 0
    /// The number of facts that the ledger booked, counted from its journal.
    package var facts = 0
    package var overdrawn = 0
    package var conflicts = 0
    package var cures = 0
    package var cutOffs = 0
    package var kills = 0
    package var clockJumps = 0
    package var clones = 0
    package var restores = 0
    package var lostDisks = 0
    package var secondAgents = 0
    package var revocations = 0
    package var clusterRestores = 0
    package var reprovisions = 0
    package var forks = 0
    package var outdatedDatabases = 0
    package var grants = 0
    package var resyncs = 0
    package var redials = 0
    /// The number of recalls that requests triggered.
    package var recalls = 0
    package var doneAfterRecall = 0
    package var recallTimeouts = 0
    /// The number of stock counts that opened a conflict because they included sales that the ledger received later.
    package var lateCounts = 0
    package var valuedMovements = 0
    package var costDifferences = 0
    package var paidAtTills = 0
    package var paidElsewhere = 0
    package var revisions = 0
    package var voids = 0
    /// The number of orders that were cancelled because they were not paid in time.
    package var unpaid = 0
    /// The number of times that a delivery moved by itself because its goods were not found.
    package var automaticMoves = 0
    /// The number of times that a delivery stayed because it had used up its automatic moves.
    package var exhaustedMoves = 0
    /// The number of hand-overs of units that the order no longer had at that store.
    package var lateHandOvers = 0
    package var refunds = 0
    /// The number of refunds that tills refused because they exceeded the payment.
    package var refundsRefused = 0
    package var exchanges = 0
    /// The number of facts with damaged goods that were booked as adjustments.
    package var unmatchedDamage = 0
    package var purchases = 0
    /// The number of deliveries against purchase orders that were reported as facts.
    package var deliveries = 0
    /// The number of those deliveries that found their order ended or already received.
    package var lateDeliveries = 0
    package var weighedSales = 0
    /// The number of hand-overs at tills that weighed more than was ordered.
    package var heavierHandOvers = 0
    package var renames = 0
    package var unitChanges = 0
    /// The number of facts that an agent made in a unit that the item no longer had when they were booked.
    package var restatedFacts = 0
    package var coverage = Coverage()
    /// What happened in the cluster, in runs with simulated nodes.
    package var nodes = RunStatistics()

    package init() {}

    package mutating func add(_ other: Self) {
        worlds += other.worlds
        steps += other.steps
        simulatedNanoseconds += other.simulatedNanoseconds
        done += other.done
        refused += other.refused
        unanswered += other.unanswered
        facts += other.facts
        overdrawn += other.overdrawn
        conflicts += other.conflicts
        cures += other.cures
        cutOffs += other.cutOffs
        kills += other.kills
        clockJumps += other.clockJumps
        clones += other.clones
        restores += other.restores
        lostDisks += other.lostDisks
        secondAgents += other.secondAgents
        revocations += other.revocations
        clusterRestores += other.clusterRestores
        reprovisions += other.reprovisions
        forks += other.forks
        outdatedDatabases += other.outdatedDatabases
        grants += other.grants
        resyncs += other.resyncs
        redials += other.redials
        recalls += other.recalls
        doneAfterRecall += other.doneAfterRecall
        recallTimeouts += other.recallTimeouts
        lateCounts += other.lateCounts
        valuedMovements += other.valuedMovements
        costDifferences += other.costDifferences
        paidAtTills += other.paidAtTills
        paidElsewhere += other.paidElsewhere
        revisions += other.revisions
        voids += other.voids
        unpaid += other.unpaid
        automaticMoves += other.automaticMoves
        exhaustedMoves += other.exhaustedMoves
        lateHandOvers += other.lateHandOvers
        refunds += other.refunds
        refundsRefused += other.refundsRefused
        exchanges += other.exchanges
        unmatchedDamage += other.unmatchedDamage
        purchases += other.purchases
        deliveries += other.deliveries
        lateDeliveries += other.lateDeliveries
        weighedSales += other.weighedSales
        heavierHandOvers += other.heavierHandOvers
        renames += other.renames
        unitChanges += other.unitChanges
        restatedFacts += other.restatedFacts
        coverage.add(other.coverage)
        nodes.add(other.nodes)
    }

    /// Returns how often a fault took effect; an attempt may find nothing to break.
    func count(of fault: AgentPlan.Fault) -> Int {
        switch fault {
        case .cutOff: cutOffs
        case .kill: kills
        case .clockJump: clockJumps
        case .clone: clones
        case .restore: restores
        case .lostDisk: lostDisks
        case .secondAgent: secondAgents
        case .revocation: revocations
        case .clusterRestored: clusterRestores
        }
    }

    /// The counters as human-readable lines.
    package var lines: [String] {
        [
            "tills      \(done) done, \(refused) refused, \(unanswered) unavailable",
            "booked     \(facts) facts, \(overdrawn) overdrawn, \(conflicts) with a conflict, \(cures) holds released",
            """
            stores     \(cutOffs) cut off, \(kills) killed, \(clockJumps) clock jumps, \(redials) redials, \(resyncs) \
            mirror downloads, \(grants) grant requests
            """,
            """
            databases  \(clones) cloned, \(restores) restored, \(lostDisks) lost, \(secondAgents) second agents, \
            \(reprovisions) reprovisioned; \(forks) forks and \(outdatedDatabases) old copies detected
            """,
            "recalls    \(recalls) sent, \(doneAfterRecall) requests done after one, \(recallTimeouts) timed out",
            "counts     \(lateCounts) overtook a store's sales and opened a conflict",
            "orders     \(paidAtTills) paid at tills, \(paidElsewhere) paid elsewhere, \(unpaid) cancelled unpaid",
            "edits      \(revisions) revisions by a shop, \(voids) hand-overs voided",
            "moves      \(automaticMoves) automatic, \(exhaustedMoves) stopped at the limit, \(lateHandOvers) late hand-overs",
            "refunds    \(refunds) booked, \(refundsRefused) refused as too large",
            "returns    \(exchanges) exchanges, \(unmatchedDamage) unmatched facts with damaged goods",
            "purchases  \(purchases) orders, \(deliveries) deliveries as facts, \(lateDeliveries) with a conflict",
            "costs      \(valuedMovements) movements valued, \(costDifferences) differences booked",
            "weights    \(weighedSales) sales, \(heavierHandOvers) hand-overs heavier than ordered",
            "catalogue  \(renames) renames, \(unitChanges) changes of unit, \(restatedFacts) facts booked in a newer unit",
            "ledger     \(revocations) revocations, \(clusterRestores) restores",
        ] + (nodes.starts > 0 ? nodes.lines.dropLast(2) : [])
    }
}
