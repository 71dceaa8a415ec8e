import Ledger
import NIOCore
import Raft
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Many callers at once, each with more work than it looks.
@Suite(.timeLimit(.minutes(5))) struct HeavyCrowdTests {
    private static let skus = (0..<300).map { SKU(unchecked: "item-\($0)") }
    private static let shop = LocationID(unchecked: "s1")
    private static let lines = skus.map { StockLine(sku: $0, location: shop, quantity: 100) }

    /// What makes a long document, and a short command that works on it.
    private static func commands(of kind: String) -> (makes: Command, names: Command) {
        switch kind {
        case "hold":
            let id = ReservationID(unchecked: kind)
            let owner = Owner(kind: .customer, reference: Reference(unchecked: "somebody"))
            let ttl = Milliseconds(600_000)
            return (
                .reserve(Reserve(reservation: id, owner: owner, lines: lines, ttl: ttl)),
                .extend(Extend(reservation: id, ttl: ttl))
            )
        default:
            let (id, to) = (TransferID(unchecked: kind), LocationID(unchecked: "s2"))
            let all = skus.map { ItemLine(sku: $0, quantity: 100) }
            return (
                .createTransfer(CreateTransfer(transfer: id, from: shop, to: to, lines: all)),
                .shipTransfer(
                    ShipTransfer(transfer: id, lines: [ItemLine(sku: skus[0], quantity: 1)])
                )
            )
        }
    }

    @Test(arguments: [("hold", false), ("transfer", true)])
    func `another's write goes past short commands about a long document`(
        kind: String,
        atLeader: Bool
    ) async throws {
        try await NodeCluster.run(3) { cluster in
            let leader = try await cluster.leader()
            let other = try #require(cluster.ids.first { $0 != leader })
            let (makes, names) = Self.commands(of: kind)
            let items = stride(from: 0, to: Self.skus.count, by: 100).map { first in
                Command.batch(
                    Batch(commands: Self.skus[first..<first + 100].map { .item($0.text) })
                )
            }
            for command in items + [
                .place("s1"), .place("s2"), .receive(Receive(lines: Self.lines)), makes,
            ] {
                #expect(!(try await cluster.commit(command, at: leader)).outcome.isRefusal)
            }
            try await cluster.catchUp(other)
            let node = try await cluster.node(atLeader ? leader : other)
            let order = Mutex<[Int]>([])
            let all = 100
            node.onLoop { _ in
                for call in 0...all {
                    let request = Request(
                        id: RequestID(unchecked: "call-\(call)"),
                        actor: Actor(unchecked: call < all ? "office" : "till"),
                        command: call < all ? names : .item("tea")
                    )
                    node.submit([request], deadline: .now() + .minutes(4)) { _, result in
                        guard case .answered(let answer) = result, !answer.outcome.isRefusal else {
                            return
                        }
                        order.withLock { $0.append(call) }
                    }
                }
            }
            try await eventually("all are done") { order.withLock { $0.count > all } }
            let done = order.withLock { $0 }
            let windowMax = Admission.windowBytes / (Self.skus.count * SubmittedCall.lineBytes) + 1
            #expect(try #require(done.firstIndex(of: all)) <= windowMax)
            #expect(done.filter { $0 < all } == Array(0..<all))
        }
    }

    @Test
    func `requests that only ask wait up to a bound of bytes, and leave their room to later ones`()
        async throws
    {
        let request = Request("asks", .receive(Receive(lines: Self.lines)))
        var entry: [UInt8] = []
        LedgerEntry.encode(request, into: &entry)
        try await NodeCluster.run(3) { [bytes = entry.count] settings in
            settings.limits.dryRunBytesMax = 3 * bytes
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            for _ in 0..<2 {
                let (tried, refused) = (Tally(), Tally())
                node.onLoop { _ in
                    for _ in 0..<5 {
                        node.validate(request, deadline: .now() + .minutes(1)) { result in
                            if case .success = result { tried.add() }
                            if case .failure(.overloaded) = result { refused.add() }
                        }
                    }
                }
                try await eventually("all are answered") { tried.count + refused.count == 5 }
                #expect([tried.count, refused.count] == [3, 2])
            }
        }
    }
}
