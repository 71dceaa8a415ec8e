import CLI
import CLIOutput
import Ledger
import LedgerClient
import ProcessSupport

/// The outcomes of the faults that the demo has injected.
struct DemoFaults: Sendable {
    var leader: LeaderKillFault.Outcome?
    var store: StoreOutageFault.Outcome?
}

/// A complete demo run, which starts a cluster, runs the shops and readers, injects faults, and audits the ledger.
struct DemoRun: Sendable {
    let nodes: Int
    let duration: Duration?
    let directory: String?
    /// Whether the nodes use TLS and access control.
    let isSecure: Bool

    private static let tillsPerShop = 3
    private static let tillsPerAgent = 2
    /// The time after which the leader is killed when no `--duration` is given.
    private static let openEndedDelay = Duration.seconds(10)
    private static let absenceMax = Duration.seconds(3)
    /// When a store is disconnected, and for how long, when no `--duration` is given.
    private static let openEndedCut = (delay: Duration.seconds(7), length: Duration.seconds(15))

    func run() async throws {
        let scoreboard = Scoreboard(nodes: nodes)
        let isGood = try await Interruption.watched {
            scoreboard.end()
        } body: {
            Terminal.out("Starting \(nodes == 1 ? "a node" : "\(nodes) nodes") …")
            let history = DemoHistory(endingBefore: .now)
            let cluster = try await LocalCluster.start(
                nodes: nodes,
                directory: directory,
                isSecure: isSecure,
                hasRoles: isSecure,
                hasOffice: true,
                past: history.commands
            )
            do {
                let isGood = try await show(cluster, DemoRecords(after: history), scoreboard)
                await cluster.stop(keepingFiles: !isGood)
                return isGood
            } catch {
                let dead = cluster.nodes.indices.filter { cluster.pid($0) == nil }
                await cluster.stop(keepingFiles: true)
                throw cluster.failure("\(error)", showing: dead)
            }
        }
        guard isGood else { throw CommandFailure("the books do not balance") }
    }

    private func show(
        _ cluster: LocalCluster,
        _ records: DemoRecords,
        _ scoreboard: Scoreboard
    ) async throws -> Bool {
        let tills = tills(cluster, records, scoreboard)
        let agents = try await DemoStores.start(
            at: DemoCatalogue.shopsWithAgents,
            of: cluster,
            keepingOnline: DemoCatalogue.onlineShare
        )
        scoreboard.change { $0.stores = agents.stores.map { StoreScore($0.location) } }
        DemoOutput.introduce(cluster, agents.stores, keeping: directory != nil)
        scoreboard.open()
        let faults = await runShops(cluster, tills, agents.stores, scoreboard)
        for till in tills { await till.client.close() }
        Terminal.out("\nThe shops closed after \(DemoText.seconds(scoreboard.elapsed)).")
        // Check the agents first: that waits for their facts, which the expected stock levels include.
        let agentFindings = await StoreCheck(cluster: cluster, stores: agents.stores).run()
        let findings = agentFindings + (await DemoCheck(cluster: cluster, records: records).run())
        await agents.stop()
        let score = scoreboard.current
        DemoOutput.conclude(score, faults, findings)
        let isGood = score.problems.isEmpty && findings.allSatisfy(\.isGood)
        if !isGood { DemoOutput.showFiles(cluster) }
        return isGood
    }

    /// Creates a till for each shop, with its own client and Session.
    private func tills(
        _ cluster: LocalCluster,
        _ records: DemoRecords,
        _ scoreboard: Scoreboard
    ) -> [Till] {
        DemoCatalogue.shops.enumerated().map { index, shop in
            // Each till starts at a different node, so that followers forward some writes to the leader.
            let start = index % cluster.nodes.count
            let addresses = cluster.rpcAddresses
            var options = ClientOptions()
            options.backoffMax = .milliseconds(100)
            return Till(
                shop: shop.id,
                client: cluster.client(
                    Ledger.Actor(unchecked: "till-\(shop.id)"),
                    of: Array(addresses[start...] + addresses[..<start]),
                    options: options
                ),
                records: records,
                scoreboard: scoreboard,
                pauseMax: duration == nil ? .milliseconds(400) : .milliseconds(50)
            )
        }
    }

    /// Runs the shops until they close, together with the screen, the monitors and the HTTP readers.
    private func runShops(
        _ cluster: LocalCluster,
        _ tills: [Till],
        _ stores: [DemoStore],
        _ scoreboard: Scoreboard
    ) async -> DemoFaults {
        let screen = DemoScreen(
            cluster: cluster,
            scoreboard: scoreboard,
            duration: duration,
            isTerminal: Terminal.outIsTerminal,
            addresses: DemoOutput.addresses(cluster, stores)
        )
        let clusterMonitor = DemoClusterMonitor(cluster: cluster, scoreboard: scoreboard)
        let agentMonitor = DemoAgentMonitor(stores: stores, scoreboard: scoreboard)
        return await withTaskGroup { group in
            group.addTask { await screen.run() }
            group.addTask { await agentMonitor.run() }
            group.addTask { await clusterMonitor.run() }
            for (index, node) in cluster.nodes.enumerated() {
                let reader = FollowerReader(
                    node: index,
                    address: node.http,
                    certificates: cluster.probe.certificates,
                    scoreboard: scoreboard,
                    pause: duration == nil ? .milliseconds(200) : .milliseconds(25)
                )
                group.addTask { await reader.run() }
            }
            let faults = await runBusiness(cluster, tills, stores, scoreboard)
            group.cancelAll()
            return faults
        }
    }

    /// Runs the tills, the deliveries and the faults, and returns when every customer has been served.
    private func runBusiness(
        _ cluster: LocalCluster,
        _ tills: [Till],
        _ stores: [DemoStore],
        _ scoreboard: Scoreboard
    ) async -> DemoFaults {
        let leaderFault = LeaderKillFault(
            cluster: cluster,
            scoreboard: scoreboard,
            delay: duration.map { $0 / 2 } ?? Self.openEndedDelay,
            absence: duration.map { min($0 / 4, Self.absenceMax) } ?? Self.absenceMax
        )
        let storeFault = stores.indices.last.map { index in
            StoreOutageFault(
                store: stores[index],
                index: index,
                scoreboard: scoreboard,
                delay: duration.map { $0 / 3 } ?? Self.openEndedCut.delay,
                length: duration.map { $0 / 3 } ?? Self.openEndedCut.length
            )
        }
        async let killed = leaderFault.run()
        async let cut = storeFault?.run()
        async let closed: Void = withTaskGroup { group in
            for till in tills { addTasks(of: till, scoreboard, to: &group) }
            for till in storeTills(stores, tills, scoreboard) {
                for _ in 0..<Self.tillsPerAgent { group.addTask { await till.run() } }
            }
            if let duration {
                group.addTask {
                    await scoreboard.pause(for: duration)
                    scoreboard.end()
                }
            }
        }
        let faults = DemoFaults(leader: await killed, store: await cut)
        if duration == nil { scoreboard.slowDown() }
        await closed
        return faults
    }

    private func addTasks(
        of till: Till,
        _ scoreboard: Scoreboard,
        to group: inout TaskGroup<Void>
    ) {
        for _ in 0..<Self.tillsPerShop { group.addTask { await till.run() } }
        group.addTask {
            while await !scoreboard.pause(for: .milliseconds(500)) { await till.restock() }
        }
    }

    /// Creates the tills that sell through an agent, which share their `DemoRecords` with the other tills.
    private func storeTills(
        _ stores: [DemoStore],
        _ tills: [Till],
        _ scoreboard: Scoreboard
    ) -> [StoreTill] {
        guard let records = tills.first?.records else { return [] }
        return stores.enumerated().map { index, store in
            StoreTill(
                store: store,
                index: index,
                records: records,
                scoreboard: scoreboard,
                pauseMax: duration == nil ? .milliseconds(1_500) : .milliseconds(300)
            )
        }
    }
}
