import Ledger
import Testing

extension Scene {
    /// Returns a scene with ten apples in the north, eight of them allotted to its connected agent.
    static func withConnectedStore() -> (Scene, Chain) {
        var (scene, chain) = (Scene.withStore(), Chain())
        scene.featureVersion = .newest
        scene.run(.grant(8))
        scene.report(&chain)
        return (scene, chain)
    }

    /// Submits facts as the agent, which also reports that it has no further facts.
    @discardableResult
    mutating func report(_ chain: inout Chain, _ facts: Fact...) -> [FactFate] {
        let submission = chain.submit(facts.map { .known($0) }, complete: state.header.logTime)
        return send(submission).outcome.receipt?.fates ?? []
    }

    /// Submits the agent's last facts, and names orders that it has seen in a mirror at `position`, by default the newest.
    mutating func review(
        _ chain: inout Chain,
        _ orders: ReservationID...,
        after facts: [Fact] = [],
        at position: Position? = nil,
        isComplete: Bool = true
    ) {
        let complete = isComplete ? state.header.logTime : nil
        guard
            case .submitFacts(var submission) = chain.submit(
                facts.map { .known($0) },
                complete: complete
            )
        else { preconditionFailure("a chain submits facts") }
        submission.reviewedOrders = orders
        submission.reviewedThrough = position ?? state.header.position
        run(.submitFacts(submission))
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
