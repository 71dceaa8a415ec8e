import AgentCore
import Glibc
import Ledger
import LedgerClient
import SQLiteSupport
import StoreAgent
import TestSupport
import Testing

@Suite("The directory of a store's agent")
struct DirectoryTests {
    private static let store = LocationID(unchecked: "shop")

    @Test("Only one agent can lock a directory, and the error names the process that holds it")
    func isHeld() throws {
        let folder = try TemporaryDirectory()
        let directory = AgentDirectory(folder.path("a/b/store"))
        let held = try directory.take()
        let refusal = #expect(throws: DatabaseError.self) { _ = try directory.take() }
        #expect(refusal?.code == .busy)
        #expect(refusal?.message.contains("in use by process \(getpid())") == true)
        do { _ = try held.open(Self.store) }
        held.release()
        // A killed process leaves its lock file behind, which doesn't block the next agent.
        let next = try directory.takeExisting()
        #expect(try next.open(Self.store).head().location == Self.store)
    }

    @Test("Reprovisioning refuses a directory that is in use, and leaves it unchanged")
    func refusesToReprovision() async throws {
        let folder = try TemporaryDirectory()
        let directory = AgentDirectory(folder.path("store"))
        let held = try directory.take()
        defer { held.release() }
        let client = EstoqueClient(
            nodes: [NodeAddress(host: "127.0.0.1", port: 1)],
            actor: Actor(unchecked: "admin")
        )
        let refusal = await #expect(throws: DatabaseError.self) {
            _ = try await Reprovisioning(directory, of: Self.store).run(client)
        }
        #expect(refusal?.code == .busy)
        #expect(access(directory.path, F_OK) == 0)
        #expect(access(directory.path + "/next", F_OK) != 0)
        await client.close()
    }
}
