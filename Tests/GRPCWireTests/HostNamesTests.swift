import NIOCore
import NIOPosix
import NetSupport
import TestSupport
import Testing
import Threads

struct HostNamesTests {
    /// Fake name servers that answer only when the test tells them to.
    private struct Servers {
        let names: HostNames
        let requested = Monitor<[String]>([])
        private let answers = Monitor<[String: Result<[SocketAddress], NameFailure>]>([:])

        init(grace: TimeAmount) {
            names = HostNames(grace: grace) { [requested, answers] host in
                requested.update { $0.append(host) }
                return answers.wait(timeout: .seconds(120)) { $0.removeValue(forKey: host) }
                    ?? .failure(.unanswered(host))
            }
        }

        func answer(_ host: String, _ result: Result<String, NameFailure>) throws {
            let addresses = try (try? result.get()).map {
                [try SocketAddress(ipAddress: $0, port: 0)]
            }
            answers.update { $0[host] = result.map { _ in addresses ?? [] } }
        }

        func find(_ host: String, within time: TimeAmount = .seconds(120)) async throws -> String? {
            let loop = MultiThreadedEventLoopGroup.singleton.next()
            return try await names.addresses(of: host, on: loop, by: .now() + time).get().first?
                .ipAddress
        }
    }

    @Test
    func
        `a slow DNS lookup runs once, blocks no other name, and serves the next attempt`()
        async throws
    {
        let servers = Servers(grace: .zero)
        for _ in 0..<3 {
            await #expect(throws: NameFailure.unanswered("slow")) {
                try await servers.find("slow", within: .milliseconds(5))
            }
        }
        try servers.answer("quick", .success("10.0.0.2"))
        #expect(try await servers.find("quick") == "10.0.0.2")
        #expect(try await servers.find("::1") == "::1")
        try await eventually("both names were looked up") { servers.requested.current.count >= 2 }
        #expect(servers.requested.current.sorted() == ["quick", "slow"])

        try servers.answer("slow", .success("10.0.0.1"))
        // A second lookup starts only after the first has finished, and nothing answers it yet.
        try await eventually("the next lookup has begun") {
            _ = try? await servers.find("slow", within: .zero)
            return servers.requested.current.count == 3
        }
        #expect(try await servers.find("slow") == "10.0.0.1")
        try servers.answer("slow", .failure(.unknown("slow")))
    }

    @Test
    func
        `a cached address is used while name servers are silent, until they give a different result`()
        async throws
    {
        let servers = Servers(grace: .seconds(120))
        let steps: [(said: Result<String, NameFailure>, found: String?)] = [
            (.success("10.0.0.1"), "10.0.0.1"), (.failure(.unanswered("node")), "10.0.0.1"),
            (.success("10.0.0.2"), "10.0.0.2"), (.failure(.unknown("node")), nil),
            (.failure(.unanswered("node")), nil),
        ]
        for step in steps {
            try servers.answer("node", step.said)
            #expect(await (try? servers.find("node")) == step.found)
        }
        // An attempt with no time left reports the same error as the earlier attempts.
        await #expect(throws: NameFailure.unknown("node")) {
            try await servers.find("node", within: .zero)
        }
        try servers.answer("node", .failure(.unknown("node")))
    }
}
