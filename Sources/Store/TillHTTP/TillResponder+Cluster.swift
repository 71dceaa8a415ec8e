import AgentCore
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// The routes that concern other locations, and so work only while the store is online.
extension TillResponder {
    /// Returns the other locations that have units of an item to give, the one with the most first.
    func stockElsewhere(of sku: SKU) async throws -> [(location: LocationID, units: Quantity)] {
        guard try await agent.stock(sku) != nil else {
            throw HTTPProblem(Refusal.itemNotFound(sku))
        }
        guard let levels = try await agent.levels(of: sku) else {
            throw Self.offline("ask for the other locations' stock")
        }
        // A store ships from its allotment too, so those units count.
        let found: [(location: LocationID, units: Quantity)] = levels.map {
            ($0.location, $0.level.available + $0.level.allotted)
        }
        return found.filter { $0.location != agent.location && $0.units > 0 }
            .sorted { ($1.units, $0.location) < ($0.units, $1.location) }
    }

    /// Creates a transfer to this store, which moves nothing until its source ships it.
    func requestTransfer(_ value: BodyValue, id: RequestID) async throws -> Reply {
        let command = try BodyMembers.parse(value) { [store = agent.location] body in
            Command.createTransfer(
                CreateTransfer(
                    transfer: body.identifier("transfer"),
                    from: body.identifier("from"),
                    to: store,
                    lines: body.lines().map {
                        ItemLine(sku: $0.identifier("sku"), quantity: $0.integer("quantity"))
                    },
                    document: nil
                )
            )
        }
        let answer = try await sendToCluster(command, id: id, ifOffline: "request the transfer")
        guard case .transfer(let transfer) = answer.outcome else {
            throw HTTPProblem(Refusal.idempotencyKeyReused(id))
        }
        var body = ByteBuffer()
        body.writeTransfer(transfer, measures: measures)
        body.writeStaticString("\n")
        return Reply(status: 200, contentType: Self.json, body: body)
    }

    /// Sends a command in the agent's name, and throws unless the ledger has applied it.
    func sendToCluster(
        _ command: Command,
        id: RequestID,
        ifOffline task: String
    ) async throws -> Answer {
        let request = Request(
            id: id,
            actor: Actor(unchecked: agent.location.text),
            command: command
        )
        try request.check()
        guard try await !agent.status().isCutOff else { throw Self.offline(task) }
        guard case .answered(let answer) = await forward(request, .seconds(5)) else {
            throw HTTPProblem(
                .outcomeUnknown,
                detail:
                    "the cluster didn't answer, or denied this agent access; retry with the same Idempotency-Key"
            )
        }
        let presented = answer.withPresentSKUs(agent.renames)
        if case .refused(let refusal) = presented.outcome { throw HTTPProblem(refusal) }
        return presented
    }

    func locations() async throws -> [Location] {
        guard let found = try await agent.locations() else {
            throw Self.offline("ask for the locations")
        }
        return found
    }

    private static func offline(_ task: String) -> HTTPProblem {
        HTTPProblem(.notReady, detail: "the store is offline; \(task) once it has reconnected")
    }
}
