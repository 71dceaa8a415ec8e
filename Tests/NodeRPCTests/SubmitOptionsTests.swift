import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NodeInterface
import NodeRPC
import Replica
import Testing

/// Tests of the options that the services pass to the write scheduler, and of how they report its refusals.
@Suite struct WriteOptionsTests {
    @Test
    func
        `facts get a start deadline before the agent's timeout, and a long retry delay if refused`()
        async throws
    {
        try await withShop { client, node in
            _ = try await client.send(StoreShop.register(Shop.store))
            var outbox = Outbox(Shop.store)
            let submission = outbox.write([.sale("s-1", Shop.tea, 1, at: Shop.store)])
            node.refuseFacts()
            let error = await #expect(throws: EstoqueError.self) {
                try await client.submitFacts(submission, timeout: .seconds(2))
            }
            #expect(error?.reason == .overloaded && error?.isOutcomeUnknown == false)
            #expect(try #require(error?.retryDelay) >= .milliseconds(250))
            let (options, deadline) = try #require(node.lastSubmission)
            #expect(try #require(options.startDeadline) < deadline)
        }
    }

    @Test(arguments: [false, true])
    func `a batch is hurried only at its client's request, and is ordered by its connection`(
        isHurried: Bool
    ) async throws {
        let node = LedgerBackedNode()
        try await serving(node, books: node, isHurried: isHurried) { client in
            let request = Request(
                id: RequestID(unchecked: "r"),
                actor: client.actor,
                command: Shop.stocking[0]
            )
            _ = try await client.batch([request])
            #expect(node.lastSubmission?.options.priority == (isHurried ? .hurried : .bySize))
            #expect(node.lastSubmission?.options.connection != nil)
        }
    }

    @Test func `a submission with too many or too large facts is malformed`() async throws {
        try await withShop { client, _ in
            _ = try await client.send(StoreShop.register(Shop.store))
            var outbox = Outbox(Shop.store)
            var long = WrittenFact.unreadable
            long.payload = [UInt8](repeating: 7, count: LedgerLimits.factBytesMax)
            let whole = outbox.write(Array(repeating: long, count: 16))
            let taken = try await client.submitFacts(whole).value.receipt
            #expect(taken.fates.allSatisfy { $0 == [.quarantined] })
            #expect(taken.lastHash == outbox.hash)
            let more = await #expect(throws: EstoqueError.self) {
                try await client.submitFacts(outbox.write(Array(repeating: long, count: 17)))
            }
            #expect(more?.reason == .malformed)
            long.payload.append(7)
            let longer = await #expect(throws: EstoqueError.self) {
                try await client.submitFacts(outbox.write([long]))
            }
            #expect(longer?.problem.violations.map(\.field) == ["facts[0].payload"])
        }
    }
}
