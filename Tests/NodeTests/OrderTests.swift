import Ledger
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import Replica
import Synchronization
import TestSupport
import Testing

@testable import Node

@Suite(.serialized) struct `Orders and sales at a node` {
    private static let store = LocationID(unchecked: "s1")

    @Test func `the first orders get their prices, and overtake no request of their connection`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(10, at: leader)
            let ids = cluster.ids.map { "order-at-\($0)" }
            for id in ids { try await cluster.commit(.reserve(id, 1, "tea"), at: leader) }

            // All nodes meet their first order at once, and each client hands it over without waiting for the answer.
            let results = Mutex<[SubmitResult]>([])
            for (id, name) in zip(ids, cluster.ids) {
                let node = try await cluster.node(name)
                let options = SubmitOptions(connection: ObjectIdentifier(node))
                let fulfill = Command.fulfill(Fulfill(reservation: ReservationID(unchecked: id)))
                for command in [.confirm(id, for: .maria), fulfill] {
                    let request = Request("\(id)-\(command.kind)", command)
                    node.submit([request], options: options, deadline: .now() + .seconds(60)) {
                        _,
                        result in results.withLock { $0.append(result) }
                    }
                }
            }
            try await eventually { results.withLock { $0.count } == 6 }
            for result in results.withLock({ $0 }) {
                guard case .reservation(let order)? = result.answer?.outcome else {
                    Issue.record("\(result)")
                    continue
                }
                #expect(order.terms != nil && order.recipient?.isRedacted == true)
            }
        }
    }

    @Test func `an order is found by its number and its id, and a cart's hold is not found`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            var order = try #require(try await cluster.order("first", for: .maria, at: "n1"))
            let number = try #require(order.orderReference).text
            order.recipient = .maria
            #expect(try await cluster.find(number, at: "n1") == .order(order))
            #expect(try await cluster.find("first", at: "n1") == .order(order))

            try await cluster.commit(.fulfill(Fulfill(reservation: order.id)), at: "n1")
            #expect(try await cluster.find(number, at: "n1")?.order?.state == .fulfilled)

            try await cluster.commit(.reserve("cart", 1, "tea"), at: "n1")
            #expect(try await cluster.find("cart", at: "n1") == nil)
            #expect(try await cluster.find("W999", at: "n1") == nil)
            for number in ["", "two words", String(repeating: "9", count: 65)] {
                await #expect(throws: QueryFailure.self) {
                    try await cluster.find(number, at: "n1")
                }
            }
        }
    }

    @Test func `a sale's id doesn't hide an order with the same number`() async throws {
        try await NodeCluster.run(1) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            try await cluster.order("web", for: .joao, number: "1001", at: "n1")
            let line = StockLine(sku: SKU(unchecked: "tea"), location: Self.store, quantity: 1)
            let sell = Sell(lines: [line], sale: SaleID(unchecked: "1001"))
            try await cluster.commit(.sell(sell), at: "n1")
            #expect(try #require(try await cluster.find("1001", at: "n1")).order == nil)
            let node = try await cluster.node("n1")
            let found = await withCheckedContinuation { continuation in
                node.findOrder("1001", consistency: .linearizable, deadline: .now() + .seconds(60))
                {
                    continuation.resume(returning: $0)
                }
            }
            #expect(try found.get().value?.id.text == "web")
        }
    }

    @Test func `a receipt's number finds its sale, with its prices, payment and later returns`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            let register = RegisterStore(location: Self.store, instance: Reference(unchecked: "a"))
            try await cluster.commit(.registerStore(register), at: "n1")
            let (tea, id) = (SKU(unchecked: "tea"), SaleID(unchecked: "sale-1"))
            func cash(_ amount: Int64, _ receipt: String) -> Payment {
                Payment(
                    receipt: Reference(unchecked: receipt),
                    currency: "EUR",
                    tenders: [Payment.Part(label: Payment.cash, amount: amount)]
                )
            }
            let fact = Fact(
                command: .sell(
                    Sell(lines: [StockLine(sku: tea, location: Self.store, quantity: 2)], sale: id)
                ),
                prices: [Money(amount: 250, currency: "EUR")],
                payment: cash(500, "s1-270104-1")
            )
            let submitted = SubmittedFact(
                hash: FactHash(words: (1, 2, 3, 4)),
                claimedTime: LogTime(microseconds: 1),
                content: .known(fact)
            )
            let report = SubmitFacts(
                location: Self.store,
                epoch: 1,
                firstSequence: 1,
                previousHash: .start,
                facts: [submitted]
            )
            try await cluster.commit(.submitFacts(report), at: "n1")
            let back = ReturnGoods(
                origin: .sale(id),
                lines: [ReturnLine(sku: tea, soldAt: Self.store, quantity: 1)],
                returnID: Reference(unchecked: "return-1"),
                refund: cash(250, "s1-270104-2")
            )
            try await cluster.commit(.returnGoods(back), at: "n1")

            for number in ["s1-270104-1", "s1-270104-2", "sale-1"] {
                guard case .sale(let sale)? = try await cluster.find(number, at: "n1") else {
                    Issue.record("\(number) is not found")
                    continue
                }
                #expect(sale.lines.map(\.returned) == [1])
                #expect(sale.receipt == SaleReceipt(prices: fact.prices, payment: fact.payment))
                #expect(sale.refunds.map(\.amount?.amount) == [250])
            }
        }
    }

    @Test func `a store sees only the recipients of orders with a line at its locations`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            try await cluster.order("first", for: .maria, at: "n1")
            let found = try #require(try await cluster.find("first", at: "n1"))
            func recipient(for role: AccessRole, at location: String) -> Recipient? {
                let locations = [LocationID(unchecked: location)]
                let grant = AccessGrant(
                    name: .anonymous,
                    role: role,
                    locations: locations,
                    tokens: []
                )
                return found.shown(to: grant).order?.recipient
            }
            #expect(recipient(for: .store, at: "s1") == .maria)
            #expect(recipient(for: .operator, at: "s2") == .maria)
            #expect(recipient(for: .store, at: "s2") == Recipient.maria.redacted)
            #expect(recipient(for: .channel, at: "s1") == Recipient.maria.redacted)

            // The order reaches another store's feed when its goods are returned there.
            let (id, other) = (ReservationID(unchecked: "first"), LocationID(unchecked: "s2"))
            let line = ReturnLine(
                sku: SKU(unchecked: "tea"),
                soldAt: Self.store,
                quantity: 1,
                location: other
            )
            for command in [
                .place("s2"), .fulfill(Fulfill(reservation: id)),
                Command.returnGoods(ReturnGoods(origin: .reservation(id), lines: [line])),
            ] { try await cluster.commit(command, at: "n1") }
            let node = try await cluster.node("n1")
            #expect(try await node.recipientsInChanges(of: other) == [Recipient.maria.redacted])
            #expect(try await node.recipientsInChanges(of: Self.store) == [.maria, .maria, .maria])
        }
    }
}
