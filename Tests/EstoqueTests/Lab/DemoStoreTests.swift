import Foundation
import Ledger
import LedgerClient
import Testing

@testable import Lab
@testable import ProcessSupport
@testable import Server

@Suite(.serialized) struct DemoStoreTests {
    // MARK: Books

    @Test func `a reservoir sample keeps a bounded random subset, and counts all elements`() {
        var sample = ReservoirSample<Int>(max: 10)
        for number in 0..<1_000 { sample.note(number) }
        #expect(sample.count == 1_000)
        #expect(sample.elements.count == 10)
        #expect(Set(sample.elements).count == 10)
        #expect(sample.elements != Array(0..<10))
    }

    @Test func `a sale by a store's agent reduces the demo's expected stock on hand`() {
        let records = DemoRecords()
        let levelKey = DemoLevelKey(
            sku: SKU(unchecked: "cup"),
            location: LocationID(unchecked: "faro")
        )
        records.sold([StockLine(sku: levelKey.sku, location: levelKey.location, quantity: 3)])
        #expect(records.expectedLevels[levelKey]?.onHand == -3)
        #expect(records.count == 0)
    }

    @Test func `the demo shows since when a store is offline, and its sales since then`() {
        var score = StoreScore(LocationID(unchecked: "faro"))
        score.countSold(isCutOff: false)
        #expect(score.text == "faro 1 sold, 0 in the outbox")
        score.cutOffSince = .seconds(61)
        score.outboxDepth = 1
        score.countSold(isCutOff: true)
        score.countRefused(isCutOff: true)
        #expect(
            score.text == "faro cut off since 1:01.0: 1 sold, 1 refused, 1 in the outbox"
        )
        #expect(score.meanwhileText == "1 sold offline, 1 refused for exceeding the allotment")
        #expect(score.sold == 2)
    }

    // MARK: The line

    @Test func `a relay can be cut and reopened even after a child process was started`()
        async throws
    {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            let relay = try Relay(to: [cluster.nodes[0].http])
            let exchange = HTTPExchange(address: relay.addresses[0])
            await #expect(throws: (any Error).self) { try await exchange.get("/livez") }
            try await relay.open()
            #expect(try await exchange.get("/livez").status == 200)
            // The child process must not inherit the relay's listening socket.
            let child = try ChildProcess.start(
                "/bin/sleep",
                ["600"],
                environment: [:],
                output: cluster.directory.path + "/sleep"
            )
            for _ in 1...2 {
                await relay.cut()
                await #expect(throws: (any Error).self) { try await exchange.get("/livez") }
                try await relay.open()
                #expect(try await exchange.get("/livez").status == 200)
            }
            await relay.cut()
            await child.stop(within: .seconds(5))
        }
    }

    // MARK: The check

    @Test func `a demo store sells while offline, and the check detects a forged sale`()
        async throws
    {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            let scoreboard = Scoreboard(nodes: 1)
            let records = DemoRecords()
            try await Self.furnish(cluster, records)
            let location = DemoCatalogue.shopsWithAgents[0]
            let agents = try await DemoStores.start(
                at: [location],
                of: cluster,
                keepingOnline: DemoCatalogue.onlineShare
            )
            let store = try #require(agents.stores.first)
            scoreboard.change { $0.stores = [StoreScore(location)] }
            let till = StoreTill(
                store: store,
                index: 0,
                records: records,
                scoreboard: scoreboard,
                pauseMax: .milliseconds(1)
            )
            let fault = StoreOutageFault(
                store: store,
                index: 0,
                scoreboard: scoreboard,
                delay: .zero,
                length: .seconds(2)
            )
            async let selling: Void = till.run()
            // After its first sales the agent has an allotment, so it can sell while offline.
            let hasSold = await LocalRig.eventually(within: .seconds(30)) {
                scoreboard.current.stores[0].sold >= 3
            }
            #expect(hasSold)
            let cut = await fault.run()
            scoreboard.end()
            await selling
            let outcome = try #require(cut)
            #expect(outcome.score.soldMeanwhile > 0)
            #expect(outcome.outboxDepth >= outcome.score.soldMeanwhile)
            #expect(outcome.syncTime != nil)
            #expect(scoreboard.current.problems.isEmpty)

            let check = StoreCheck(cluster: cluster, stores: agents.stores)
            let findings = await check.run()
            #expect(findings.map(\.isGood) == [true, true], "\(findings)")
            let expectedLevels = await DemoCheck(cluster: cluster, records: records).run()
            #expect(expectedLevels.filter { !$0.isGood }.isEmpty, "\(expectedLevels)")

            // Add a receipt that no agent issued.
            try Self.forge(store.salesLog)
            let wrong = await check.run()
            #expect(wrong.map(\.isGood) == [false, false], "\(wrong)")
            await agents.stop()
        }
    }

    private static func furnish(_ cluster: LocalCluster, _ records: DemoRecords) async throws {
        let client = EstoqueClient(nodes: cluster.rpcAddresses, actor: LoadNames.actor)
        let till = Till(
            shop: DemoCatalogue.shops[0].id,
            client: client,
            records: records,
            scoreboard: Scoreboard(nodes: 1),
            pauseMax: .milliseconds(1)
        )
        for command in DemoCatalogue.commands {
            try #require(await till.submit(command, counting: nil))
        }
        await client.close()
    }

    private static func forge(_ salesLog: StoreSalesLog) throws {
        let body = """
            {"epoch":1,"sequence":1,"sale":"forged","lines":[{"sku":"olive-oil","quantity":1,"overdrawn":0}]}
            """
        salesLog.record(
            StoreSalesLog.Sold(
                key: "forged",
                request: "{\"lines\":[{\"sku\":\"olive-oil\",\"quantity\":1}]}",
                receipt: try JSONDecoder().decode(StoreReceipt.self, from: Data(body.utf8)),
                body: Array(body.utf8)
            )
        )
    }
}
