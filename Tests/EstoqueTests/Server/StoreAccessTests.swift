import Ledger
import LedgerClient
import Testing

@testable import Server

@Suite struct `An agent's polling for grants` {
    @Test func `a call on a connection that the agent has replaced is no error to log`()
        async throws
    {
        let node = try #require(NodeAddress("127.0.0.1:1"))
        let client = EstoqueClient(nodes: [node], actor: Actor(unchecked: "agent"))
        await client.close()
        let error = await #expect(throws: EstoqueError.self) {
            try await client.storeAccess(at: LocationID(unchecked: "lisbon"))
        }
        #expect(error?.isAbsence == true)
    }
}
