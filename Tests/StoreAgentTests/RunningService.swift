import AgentCore
import Doubles
import Ledger
import StoreAgent

extension AgentService<EntryFactCodec> {
    /// Runs `body` while a service runs on `file`, and then stops the service.
    static func run(
        _ file: String,
        _ cluster: TestClusterConnection,
        _ body: (AgentService<EntryFactCodec>) async throws -> Void
    ) async throws {
        let rows = try AgentFile.open(
            file,
            location: TestClusterConnection.location,
            instance: Reference(unchecked: "0123")
        )
        let service = try AgentService<EntryFactCodec>(
            rows: rows,
            codec: EntryFactCodec(),
            cluster: cluster,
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

    /// Returns whether the agent has an allotment of tea.
    func isReady() async throws -> Bool {
        try await stock(TestClusterConnection.tea)?.usableAllotment ?? 0 > 0
    }

    func sell(_ quantity: Quantity, _ id: String) async throws -> TillAnswer {
        let line = ItemLine(sku: TestClusterConnection.tea, quantity: quantity)
        return try await sell([line], id: RequestID(unchecked: id))
    }
}
