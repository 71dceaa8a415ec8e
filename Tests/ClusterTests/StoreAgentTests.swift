import Foundation
import Ledger
import LedgerClient
import TestSupport
import Testing

extension ClusterTests {
    /// Tests of a real store agent with a real cluster.
    @Suite struct StoreAgentTests {
        private static let sku = SKU(unchecked: "TEA-250")
        private static let stock: Int64 = 12

        /// Runs `body` with a cluster that has one stocked store, whose agent is connected and has an allotment.
        private static func run(
            _ body: (Cluster, StoreAgentProcess, EstoqueClient) async throws -> Void
        ) async throws {
            try await Cluster.run { cluster in
                let client = cluster.roamingClient(
                    from: 0,
                    actor: "head-office",
                    timeout: .seconds(20)
                )
                let agent = try StoreAgentProcess(of: cluster)
                let result: Result<Void, any Error>
                do {
                    try await furnish(client)
                    try await agent.start()
                    try await agent.wait("the agent has an allotment") {
                        $0.state == "CONNECTED" && $0.unitsAllotted > 0
                    }
                    result = .success(try await body(cluster, agent, client))
                } catch {
                    result = .failure(error)
                }
                agent.kill()
                await client.close()
                try result.get()
            }
        }

        private static func furnish(_ client: EstoqueClient) async throws {
            let location = StoreAgentProcess.location
            _ = try await client.upsert(
                UpsertLocation(id: location, name: "Porto")
            )
            _ = try await client.upsert(
                UpsertItem(
                    sku: sku,
                    title: "Green tea",
                    price: 350,
                    currency: "EUR"
                )
            )
            let line = StockLine(sku: sku, location: location, quantity: stock)
            _ = try await client.receive(Receive(lines: [line]))
        }

        private static func onHand(
            _ cluster: Cluster,
            _ node: Cluster.Node
        ) async throws -> Int64 {
            try await cluster.client(of: node).stockLevel(
                sku,
                at: StoreAgentProcess.location,
                .linearizable,
                timeout: .seconds(10)
            ).value.level.onHand
        }

        @Test
        func `a store sells while the cluster is down, and each sale is booked once afterwards`()
            async throws
        {
            try await Self.run { cluster, agent, client in
                let sku = Self.sku
                // While connected, sell over HTTP and over gRPC.
                #expect(try await agent.sell(2, of: sku, key: "http-1").status == 200)
                let till = EstoqueClient(nodes: [agent.rpc], actor: Actor(unchecked: "till"))
                let request = RequestID.mint()
                let line = StockLine(
                    sku: sku,
                    location: StoreAgentProcess.location,
                    quantity: 1
                )
                for _ in 1...2 {
                    let sold = try await till.sell(Sell(lines: [line]), id: request).value
                    #expect(sold.first?.level.onHand == Self.stock - 3)
                }
                await till.close()
                try await eventually("a node has the sales", within: .seconds(30)) {
                    try await Self.onHand(cluster, cluster.nodes[0]) == Self.stock - 3
                }

                // While offline, the agent sells its whole shelf and refuses more.
                for node in cluster.nodes { cluster.kill(node) }
                try await agent.wait("the agent notices") { $0.state == "CUT_OFF" }
                let open = try #require(await agent.stock(sku)).allotted
                try #require(open == Self.stock - 3)
                var reported: [String: Data] = [:]
                for number in 1..<open {
                    let answer = try await agent.sell(1, of: sku, key: "cut-\(number)")
                    #expect(answer.status == 200, "\(answer.text)")
                    reported["cut-\(number)"] = answer.body
                }
                let refused = try await agent.sell(2, of: sku, key: "beyond")
                #expect(refused.status == 409)
                #expect(refused.text.contains("\"reason\":\"INSUFFICIENT_STOCK\""))
                #expect(refused.text.contains("\"requested\":2,\"available\":1"))
                #expect(!refused.text.contains("\"cutOffSince\":null"))

                // After a kill, the agent still has every sale that it acknowledged.
                agent.kill()
                try await agent.start()
                try await agent.wait("nothing is forgotten") {
                    $0.outboxDepth >= reported.count && $0.state == "CUT_OFF"
                }
                for (key, body) in reported {
                    #expect(try await agent.sell(1, of: sku, key: key).body == body)
                }
                #expect(try await agent.sell(1, of: sku, key: "last").status == 200)
                #expect(try await agent.sell(1, of: sku, key: "none").status == 409)

                // When the cluster is back, every sale reaches every node exactly once.
                for node in cluster.nodes { try cluster.start(node) }
                let status = try await agent.wait("the outbox is empty") {
                    $0.state == "CONNECTED" && $0.outboxDepth == 0
                }
                let left = Self.stock - 3 - open
                for node in cluster.nodes {
                    try await cluster.waitUntilServing(node)
                    #expect(try await Self.onHand(cluster, node) == left)
                }
                for (key, body) in reported {
                    #expect(try await agent.sell(1, of: sku, key: key).body == body)
                }
                // Poll, because lists come from the database, which lags slightly.
                let store = try await eventually("the store is listed", within: .seconds(30)) {
                    let rows = try await client.stores(at: StoreAgentProcess.location).value.rows
                    return rows.first { $0.agent.lastSequence >= status.sequence }
                }
                #expect(store.agent.conflictCount == 0)
                #expect(store.openConflicts == 0)
                #expect(try await agent.stop() == .exited(0))
                #expect(try await Self.onHand(cluster, cluster.nodes[1]) == left)
            }
        }

        @Test
        func
            `facts salvaged from an old database are quarantined after a new database took over the store`()
            async throws
        {
            try await Self.run { cluster, agent, client in
                let location = StoreAgentProcess.location
                for node in cluster.nodes { cluster.kill(node) }
                try await agent.wait("the agent notices") { $0.state == "CUT_OFF" }
                for number in 1...2 {
                    let answer = try await agent.sell(1, of: Self.sku, key: "lost-\(number)")
                    #expect(answer.status == 200)
                }
                let unreported = try #require(await agent.status()).outboxDepth
                agent.kill()
                for node in cluster.nodes { try cluster.start(node) }
                for node in cluster.nodes { try await cluster.waitUntilServing(node) }

                let reprovision = [
                    "store", "reprovision", "--location", location.text, "--data", agent.data,
                    "--node", agent.nodes, "--timeout", "20s",
                ]
                let made = try await Estoque.run(reprovision, in: cluster.directory)
                #expect(made.ending == .exited(0), "\(made.output)")
                let old = agent.data + "/old-1"
                #expect(FileManager.default.fileExists(atPath: old + "/agent.sqlite"))
                try await agent.start()
                try await agent.wait("the new database has the store") {
                    $0.state == "CONNECTED" && $0.epoch == 2
                }

                for _ in 1...2 {
                    let salvaged = try await Estoque.run(
                        [
                            "store", "salvage", "--location", location.text, "--data", old,
                            "--node", agent.nodes, "--timeout", "20s", "--output", "json",
                        ],
                        in: cluster.directory
                    )
                    #expect(salvaged.ending == .exited(0), "\(salvaged.output)")
                    #expect(salvaged.output.contains("\"told\":\(unreported)"))
                }
                let report = try await eventually("the facts are quarantined", within: .seconds(30))
                {
                    let rows = try await client.stores(at: location).value.rows
                    return rows.first { $0.quarantined >= unreported }
                }
                #expect(report.quarantined == unreported)
                #expect(report.agent.state == .active)
                #expect(try await Self.onHand(cluster, cluster.nodes[0]) == Self.stock)
            }
        }
    }
}
