import AgentCore
import Doubles
import Ledger
import StoreAgent

extension AgentService<EntryFactCodec> {
    /// Runs a body beside a service over a file, and stops the service then.
    static func run(
        _ file: String,
        _ centre: TestCentre,
        _ body: (AgentService<EntryFactCodec>) async throws -> Void
    ) async throws {
        let rows = try AgentFile.open(
            file,
            location: TestCentre.location,
            instance: Reference(unchecked: "0123")
        )
        let service = try AgentService<EntryFactCodec>(
            rows: rows,
            codec: EntryFactCodec(),
            centre: centre,
            settings: AgentSettings(),
            findEvery: .milliseconds(20)
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await service.serve() }
            do {
                try await body(service)
            } catch {
                service.stop()
                throw error
            }
            service.stop()
            try await group.waitForAll()
        }
    }

    /// Whether it has rights to sell.
    func isReady() async throws -> Bool { try await stock(TestCentre.tea)?.rights ?? 0 > 0 }

    func sell(_ quantity: Quantity, _ id: String) async throws -> TillAnswer {
        let line = ItemLine(sku: TestCentre.tea, quantity: quantity)
        return try await sell([line], id: RequestID(unchecked: id))
    }
}
