import AgentCore
import Ledger
import LedgerModel

/// Lets head office send generated commands of every kind that is not a store's own, and the stores act on them.
extension AgentWorld {
    func addGenerator(seed: UInt64) {
        let depot = LocationID(unchecked: "depot")
        cluster.send(.upsertLocation(UpsertLocation(id: depot, name: "Depot", kind: .warehouse)))
        generator = CommandGenerator(
            skus: (0..<plan.items).map(SimulatedCluster.sku),
            places: (0..<plan.stores).map(Self.store) + [depot],
            // Real agents send the first six here, and the final audit needs the whole journal.
            leavingOut: [
                .registerStore, .submitFacts, .grantAllotment, .disconnectStore, .revokeAllotment,
                .replayFact, .setRetention,
            ],
            chance: Chance(seed: ~seed)
        )
    }

    func sendGeneratedCommand() throws(Violation) {
        guard !isHealing, let command = cluster.model.flatMap({ generator?.command(for: $0) })
        else { return }
        schedule(.headOffice, after: chance.span(about: 2 * plan.tillEvery))
        note("HEAD OFFICE sends \(command.kind)")
        // Another count, or a decision, closes the conflict that an earlier count is expected to leave.
        if [.count, .resolveConflict, .batch].contains(command.kind) { lateCounts = [] }
        try submit(command)
    }

    /// Sometimes returns a request of a kind that needs head office's transfers, or damaged goods.
    func generatedRequest(at agent: SimulatedAgent) -> TillRequest? {
        guard generator != nil, chance.once(in: 4), let model = cluster.model else { return nil }
        let kind = chance.pick([JournalRow.Kind.shipTransfer, .receiveTransfer, .writeOff])
        return generator?.event(kind, at: agent.location, for: model).map {
            TillRequest(id: RequestID(unchecked: "till-\(lastRequest)"), command: $0)
        }
    }
}
