import ArgumentParser
import BenchSupport
import Foundation
import Ledger
import LedgerClient

/// Measures sales of `item-0`, `item-1`, … at the location `online`.
///
/// The calling script must stock those items beforehand, because creating an item would wake every store's agent.
@main
struct SaleBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Measure sales by four clients, at a steady rate, or in bulk. Used by Benchmarks/run."
    )

    @Option(help: "The nodes' gRPC addresses, separated by commas. Requests go to the first.")
    var node: String
    @Option(help: "The number of items that are stocked.")
    var skus = 10
    @Option(help: "The duration in seconds.")
    var seconds = 3
    @Option(
        help:
            "Sell at this rate per second instead of with four clients, and report each second's p99."
    )
    var rate: Int?
    @Flag(help: "With --rate: stop when standard input is closed.")
    var untilInputEnds = false
    @Option(
        help: "Make this many sales of five lines each, in batches, instead of using four clients."
    )
    var fill: Int?

    private static let place = LocationID(unchecked: "online")

    func validate() throws {
        guard (5...100_000).contains(skus), (1...600).contains(seconds),
            (1...50_000).contains(rate ?? 1),
            (1...100_000_000).contains(fill ?? 1)
        else { throw ValidationError("a number is out of range") }
    }

    func run() async throws {
        let addresses = node.split(separator: ",").compactMap { NodeAddress(String($0)) }
        var options = ClientOptions()
        if let folder = ProcessInfo.processInfo.environment["ESTOQUE_CERTIFICATES"] {
            options.certificates = try ClientCertificates(folder: folder)
        }
        let actor = Ledger.Actor(unchecked: "sale-bench")
        let client = EstoqueClient(nodes: addresses, actor: actor, options: options)
        let figures: [String: [Double]]
        if let fill {
            figures = try await sell(fill, client)
        } else if let rate {
            figures = try await sell(atRate: rate, client)
        } else {
            figures = try await call(client)
        }
        await client.close()
        FileHandle.standardOutput.write(try JSONEncoder().encode(figures))
    }

    private func sku(_ index: Int) -> SKU { SKU(unchecked: "item-\(index % skus)") }

    private func sale(_ number: Int, lines: Int) -> Command {
        .sell(
            Sell(
                lines: (0..<lines).map {
                    StockLine(sku: sku(number &* 7_919 &+ $0), location: Self.place, quantity: 1)
                }
            )
        )
    }

    private func sell(atRate rate: Int, _ client: EstoqueClient) async throws -> [String: [Double]]
    {
        // Connect with an untimed sale first, so that connecting isn't measured.
        _ = try await client.send(sale(0, lines: 1), id: .mint())
        let stop = StopFlag()
        if untilInputEnds {
            Thread.detachNewThread {
                while readLine() != nil {}
                stop.set()
            }
        }
        let stock = (0..<skus).map { (sku($0), Self.place) }
        let result = await PacedWriter(client: client, stock: stock, rate: rate)
            .run(seconds: seconds, until: stop)
        return [
            "p99": [result.milliseconds(0.99)], "longest": [result.milliseconds(1)],
            "failures": [Double(result.failures)],
            "p99BySecond": result.bySecond.map { $0.milliseconds(0.99) },
        ]
    }

    private func call(_ client: EstoqueClient) async throws -> [String: [Double]] {
        _ = try await client.send(sale(0, lines: 1), id: .mint())
        let end = ContinuousClock.now + .seconds(seconds)
        let times = try await withThrowingTaskGroup(of: [Double].self) { group in
            for _ in 0..<4 {
                group.addTask {
                    var times: [Double] = []
                    while case let begun = ContinuousClock.now, begun < end {
                        _ = try await client.send(sale(times.count, lines: 1), id: .mint())
                        times.append((.now - begun) / .milliseconds(1))
                    }
                    return times
                }
            }
            return try await group.reduce([], +).sorted()
        }
        return [
            "perSecond": [Double(times.count) / Double(seconds)], "p50": [times[times.count / 2]],
        ]
    }

    private func sell(_ count: Int, _ client: EstoqueClient) async throws -> [String: [Double]] {
        let begun = ContinuousClock.now
        for start in stride(from: 0, to: count, by: 500) {
            let requests = (start..<min(start + 500, count)).map {
                Request(id: .mint(), actor: client.actor, command: sale($0, lines: 5))
            }
            let results = try await client.batch(requests, timeout: .seconds(60))
            for case (let request, .failure) in zip(requests, results) {
                _ = try await client.send(request.command, id: request.id)
            }
        }
        return ["perSecond": [Double(count) / ((.now - begun) / .seconds(1))]]
    }
}
