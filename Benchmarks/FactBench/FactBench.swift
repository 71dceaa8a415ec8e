import ArgumentParser
import BenchSupport
import Foundation
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix

/// Measures how fast a cluster books the facts of many stores that reconnect at once, and the effect on other writes.
@main
struct FactBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Submit the facts of many stores at once, while measuring other writes. See 'Benchmarks/run facts'."
    )

    @Option(help: "The nodes' gRPC addresses, separated by commas.")
    var node: String
    @Option(help: "The number of stores that reconnect at once.")
    var stores = 20
    @Option(help: "The total number of facts across all stores.")
    var facts = 100_000
    @Option(
        help:
            "The maximum number of facts in a submission. With 1, each sale is sent as it is made."
    )
    var atOnce = LedgerLimits.factsMax
    @Option(
        help:
            "The facts per second that all stores create together (default: all facts exist from the start)."
    )
    var perSecond: Int?
    @Option(help: "The number of items that the stores sell.")
    var skus = 1_000
    @Option(help: "The number of other writes per second.")
    var rate = 500
    @Option(help: "The seconds for which the other writes are first measured alone.")
    var seconds = 10
    @Option(
        help:
            "The number of orders that together reserve all stock of each level, so that every fact oversells."
    )
    var orders = 0
    @Option(
        help:
            "The number of holds on the last units of each level, which the facts cause to be released."
    )
    var holds = 0
    @Option(help: "The number of sales made at another location before the stores reconnect.")
    var salesBefore = 0

    private static let stockEach: Quantity = 1_000_000
    /// A separate thread for the stores' clients, so that encoding their facts doesn't delay the timed sales.
    private static let threadOfStores = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    func validate() throws {
        guard (1...1_000).contains(stores), (stores...100_000_000).contains(facts),
            (1...100_000).contains(skus), (1...50_000).contains(rate), (1...600).contains(seconds),
            (1...LedgerLimits.factsMax).contains(atOnce), (1...1_000_000).contains(perSecond ?? 1),
            (0...1_000).contains(orders), (0...1_000_000).contains(salesBefore),
            (0...10_000).contains(holds)
        else { throw ValidationError("a number is out of range") }
        guard holds == 0 || orders > 0 else { throw ValidationError("--holds needs --orders") }
    }

    func run() async throws {
        let addresses = node.split(separator: ",").compactMap { NodeAddress(String($0)) }
        let client = EstoqueClient(nodes: addresses, actor: Ledger.Actor(unchecked: "fact-bench"))
        try await setUp(client)
        try await send(promises + lastHolds + (0..<salesBefore).map(saleElsewhere), client)
        let chains = try await (0..<stores).concurrently { try await chain($0, client) }
        let owns = try await chains.indices.concurrently { try await connect($0, to: addresses) }
        let stock = (0..<skus).map { (sku: Self.sku($0), location: Self.other) }
        let writer = PacedWriter(client: client, stock: stock, rate: rate)
        _ = await writer.run(seconds: 2)
        let idle = await writer.run(seconds: seconds)
        let stop = StopFlag()
        async let beside = writer.run(seconds: 600, until: stop)
        let begun = NIODeadline.now()
        let tallies = try await chains.indices.concurrently {
            // Stagger the stores slightly, because real agents reconnect independently and each have their own CPU.
            try await Task.sleep(for: .milliseconds($0))
            let pace = perSecond.map { Duration.seconds(stores) / $0 }
            return try await chains[$0].tell(owns[$0], atOnce: atOnce, pace: pace)
        }
        let took = Double((NIODeadline.now() - begun).nanoseconds) / 1e9
        stop.set()
        let during = await beside
        let tally = tallies.reduce(into: FactTally()) { $0.add($1) }
        let differences = try await compare(client, chains)
        for one in owns + [client] { await one.close() }
        report([
            ("stores", Double(stores)), ("facts", Double(tally.facts)), ("seconds", took),
            ("factsPerSecond", Double(tally.facts) / took),
            ("submissions", Double(tally.submissions)), ("retries", Double(tally.retries)),
            ("longestLagSeconds", tally.longestLag / .seconds(1)),
            ("writesPerSecondWhenIdle", idle.perSecond),
            ("writeP50MillisecondsWhenIdle", idle.milliseconds(0.5)),
            ("writeP99MillisecondsWhenIdle", idle.milliseconds(0.99)),
            ("writesPerSecondMeanwhile", during.perSecond),
            ("writeP50MillisecondsMeanwhile", during.milliseconds(0.5)),
            ("writeP99MillisecondsMeanwhile", during.milliseconds(0.99)),
            ("longestWriteMillisecondsMeanwhile", during.milliseconds(1)),
            ("ratioOfP99", during.milliseconds(0.99) / max(0.001, idle.milliseconds(0.99))),
            ("writeFailures", Double(idle.failures + during.failures)),
            ("levelsThatDiffer", Double(differences)),
        ])
        guard differences == 0 else { throw ExitCode.failure }
    }

    /// Opens a separate connection for a store, assigning the stores to the nodes in turn.
    ///
    /// Real agents choose a node by their name, which can split twenty stores as unevenly as 4, 7 and 9. The run would
    /// then measure only the busiest node.
    private func connect(_ index: Int, to nodes: [NodeAddress]) async throws -> EstoqueClient {
        let store = Self.store(index)
        let first = index % nodes.count
        let client = EstoqueClient(
            nodes: Array(nodes[first...] + nodes[..<first]),
            actor: Ledger.Actor(unchecked: store.text),
            group: Self.threadOfStores
        )
        _ = try await client.location(store, .linearizable)
        return client
    }

    private func report(_ figures: [(String, Double)]) {
        let body = figures.map { name, value in
            "\"\(name)\": "
                + value.formatted(.number.grouping(.never).precision(.fractionLength(0...2)))
        }
        FileHandle.standardOutput.write(Data("{\(body.joined(separator: ", "))}\n".utf8))
    }

    static let other = LocationID(unchecked: "online")
    static func store(_ index: Int) -> LocationID { LocationID(unchecked: "store-\(index)") }
    static func sku(_ index: Int) -> SKU { SKU(unchecked: "item-\(index)") }

    private func setUp(_ client: EstoqueClient) async throws {
        let places = (0..<stores).map(Self.store) + [Self.other]
        var commands = places.map {
            Command.upsertLocation(UpsertLocation(id: $0, name: $0.text))
        }
        for index in 0..<skus {
            let sku = Self.sku(index)
            commands.append(
                .upsertItem(UpsertItem(sku: sku, title: sku.text, price: 250, currency: "EUR"))
            )
        }
        for place in places {
            for start in stride(from: 0, to: skus, by: 500) {
                let lines = (start..<min(start + 500, skus)).map {
                    StockLine(sku: Self.sku($0), location: place, quantity: Self.stockEach)
                }
                commands.append(.receive(Receive(lines: lines)))
            }
        }
        try await send(commands, client)
    }

    private var promises: [Command] {
        (0..<stores * skus * orders).flatMap { number -> [Command] in
            let units = (Self.stockEach - Quantity(holds)) / Quantity(orders)
            let order = hold("order", number, units: units)
            return [.reserve(order), .confirm(Confirm(reservation: order.reservation))]
        }
    }

    private var lastHolds: [Command] {
        (0..<stores * skus * holds).map { .reserve(hold("hold", $0, units: 1)) }
    }

    /// Returns a reservation, where consecutive numbers cycle through all levels.
    private func hold(_ kind: String, _ number: Int, units: Quantity) -> Reserve {
        let line = StockLine(
            sku: Self.sku(number % skus),
            location: Self.store(number / skus % stores),
            quantity: units
        )
        return Reserve(
            reservation: ReservationID(unchecked: "\(kind)-\(number)"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: kind)),
            lines: [line],
            ttl: LedgerLimits.ttlMax
        )
    }

    private func saleElsewhere(_ number: Int) -> Command {
        .sell(
            Sell(lines: [StockLine(sku: Self.sku(number % skus), location: Self.other, quantity: 1)]
            )
        )
    }

    private func send(_ commands: [Command], _ client: EstoqueClient) async throws {
        for start in stride(from: 0, to: commands.count, by: 200) {
            let part = commands[start..<min(start + 200, commands.count)]
            let requests = part.map { Request(id: .mint(), actor: client.actor, command: $0) }
            for result in try await client.batch(requests, timeout: .seconds(60)) {
                _ = try result.get()
            }
        }
    }

    /// Registers a store, and builds the chain of facts that its agent would have in its outbox.
    private func chain(_ index: Int, _ client: EstoqueClient) async throws -> StoreChain {
        let location = Self.store(index)
        let registered = try await client.registerStore(
            RegisterStore(location: location, instance: Reference(unchecked: "bench-\(index)"))
        )
        var chain = StoreChain(location: location, epoch: registered.value.epoch)
        let count = facts / stores + (index < facts % stores ? 1 : 0)
        for number in 0..<count {
            let line = StockLine(
                sku: Self.sku((number &* 7_919 &+ index) % skus),
                location: location,
                quantity: Quantity(1 + number % 3)
            )
            chain.append(line, number)
        }
        return chain
    }

    /// Returns the number of levels whose stock differs from what the facts imply.
    private func compare(_ client: EstoqueClient, _ chains: [StoreChain]) async throws -> Int {
        var differences = 0
        for chain in chains {
            for (sku, sold) in chain.sold {
                let stock = try await client.stockLevel(sku, at: chain.location, .linearizable)
                if stock.value.level.onHand != Self.stockEach - sold { differences += 1 }
            }
        }
        return differences
    }
}
