import Ledger
import Testing

extension Scene {
    /// Ten apples in the north, whose agent is connected and has eight of them allotted.
    static func withConnectedStore() -> (Scene, Chain) {
        var (scene, chain) = (Scene.withStore(), Chain())
        scene.usesStoreLinks = true
        scene.run(.grant(8))
        scene.report(&chain)
        return (scene, chain)
    }

    /// The agent submits facts, and says that it has no others.
    @discardableResult
    mutating func report(_ chain: inout Chain, _ facts: Fact...) -> [FactFate] {
        let submission = chain.submit(facts.map { .known($0) }, complete: state.header.logTime)
        return send(submission).outcome.receipt?.fates ?? []
    }

    mutating func disconnectStore() throws {
        let agent = try storeAgent()
        run(
            .disconnectStore(
                DisconnectStore(
                    location: .north,
                    expectedVersion: agent.version,
                    knownThrough: agent.knownThrough
                )
            )
        )
    }
}

extension Fact {
    static func returning(_ quantity: Quantity, _ sku: SKU = .apple) -> Fact {
        .told(.returnAllotment(ReturnAllotment(lines: [.line(quantity, sku)])))
    }
}
