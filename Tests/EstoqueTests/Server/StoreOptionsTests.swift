import AgentCore
import ArgumentParser
import Ledger
import Testing

@testable import Server

@Suite struct StoreOptionsTests {
    private func resolve(_ words: String...) throws -> StoreConfiguration {
        let needed = ["--location", "faro", "--data", "faro", "--node", "127.0.0.1:7001"]
        return try StoreOptions.parse(needed + words).resolve()
    }

    @Test func `the flag --patience sets an agent's timeout for calls to the cluster`() throws {
        #expect(try resolve().settings.callTimeout == Milliseconds(10_000))
        #expect(
            try resolve("--patience", "1500ms").settings.callTimeout == Milliseconds(1_500)
        )
    }

    @Test func `an agent follows its cluster unless --access is given`() throws {
        #expect(try resolve().access == nil)
        #expect(try resolve("--access", "roles").access == .roles)
        #expect(throws: (any Error).self) { try resolve("--access", "some") }
    }

    @Test(arguments: ["--rpc-address", "--http-address"])
    func `an agent without TLS listens beyond loopback only with --access open`(flag: String) throws
    {
        #expect(throws: ValidationError.self) { try resolve(flag, "0.0.0.0:7") }
        #expect(throws: ValidationError.self) {
            try resolve(flag, "0.0.0.0:7", "--access", "roles")
        }
        #expect(try resolve(flag, "0.0.0.0:7", "--access", "open").access == .open)
    }

    @Test(arguments: ["0s", "999ms", "61s", "soon"])
    func `an agent refuses a --patience outside 1 to 60 seconds`(text: String) {
        #expect(throws: (any Error).self) { try resolve("--patience", text) }
    }
}
