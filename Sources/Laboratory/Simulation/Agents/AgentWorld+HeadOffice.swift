import AgentCore
import Ledger
import LedgerModel

/// Lets head office send generated commands of every kind that is not a store's own, and the stores act on them.
extension AgentWorld {
    private static let depot = LocationID(unchecked: "depot")

    func addGenerator(seed: UInt64) {
        cluster.send(
            .upsertLocation(UpsertLocation(id: Self.depot, name: "Depot", kind: .warehouse))
        )
        generator = CommandGenerator(
            skus: (0..<plan.items).map(SimulatedCluster.sku),
            places: (0..<plan.stores).map(Self.store) + [Self.depot],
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
        // A node refuses a malformed request before the log, which can't encode all of them.
        let request = Request(
            id: RequestID(unchecked: "check"),
            actor: Actor(unchecked: "centre"),
            command: command
        )
        guard nodes == nil || request.validate().isEmpty else { return }
        note("HEAD OFFICE sends \(command.kind)")
        // Another count, or a decision, closes the conflict that an earlier count is expected to leave.
        if [.count, .resolveConflict, .batch].contains(command.kind) { lateCounts = [] }
        try submit(command)
    }

    /// Ships goods to a store, so that its tills have a transfer to receive the next time.
    private func replenish(_ store: LocationID) {
        let id = TransferID(unchecked: "refill-\(lastRequest)")
        let line = StockLine(sku: SimulatedCluster.sku(0), location: Self.depot, quantity: 4)
        let lines = [ItemLine(sku: line.sku, quantity: line.quantity)]
        cluster.send(.receive(Receive(lines: [line])))
        cluster.send(
            .createTransfer(CreateTransfer(transfer: id, from: Self.depot, to: store, lines: lines))
        )
        cluster.send(.shipTransfer(ShipTransfer(transfer: id)))
        feedAll()
    }

    /// Sometimes returns a request of a kind that needs head office's transfers, or damaged goods.
    func generatedRequest(at agent: SimulatedAgent) -> TillRequest? {
        guard generator != nil, chance.once(in: 4), let model = cluster.model else { return nil }
        let kind = chance.pick([JournalRow.Kind.shipTransfer, .receiveTransfer, .writeOff])
        if kind == .receiveTransfer { replenish(agent.location) }
        return generator?.event(kind, at: agent.location, for: model).map {
            TillRequest(id: RequestID(unchecked: "till-\(lastRequest)"), command: $0)
        }
    }
}
