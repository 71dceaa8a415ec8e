import AgentTesting
import Doubles
import Ledger
import Testing

@testable import AgentCore

@Suite("The agent's identity, clones and takeovers")
struct IdentityTests {
    @Test(
        "An agent whose database is behind the ledger freezes as an old copy, even after a restart"
    )
    func findsOldCopy() {
        var shop = Shop()
        let old = shop.core.rows
        shop.sell(2)
        shop.restart(from: old)
        shop.settle()
        #expect(shop.core.head.frozen == .oldCopy)
        #expect(shop.sell(1) == .unavailable(.frozen(.oldCopy)))
        shop.restart()
        shop.settle()
        #expect(shop.sell(1) == .unavailable(.frozen(.oldCopy)))
        #expect(shop.cluster.conflicts.isEmpty, "the old copy submitted no facts")
    }

    @Test("When two clones of a database have both sold, the second to connect freezes as forked")
    func findsClones() {
        var shop = Shop()
        shop.cut()
        let clone = shop.core.rows
        shop.sell(2)
        let first = shop.core.rows
        shop.reconnect()
        shop.cut()
        shop.restart(from: clone)
        shop.sell(2)
        shop.reconnect()
        #expect(shop.core.head.frozen == .forked)
        #expect(shop.cluster.agent(Shop.location)?.lastSequence == first.fact(1)?.sequence)
        #expect(shop.level().onHand == 98, "the clone's sale was not booked")
    }

    @Test("A connected clone freezes when the feed shows the other clone's facts")
    func findsCloneByFeed() {
        var shop = Shop()
        var other = shop
        other.restart()
        other.settle()
        other.sell(1)
        shop.cluster = other.cluster
        shop.settle()
        #expect(shop.core.head.frozen == .oldCopy)
    }

    @Test("An idle clone is detected by its next heartbeat, and freezes")
    func findsIdleClone() {
        var shop = Shop()
        var other = shop
        other.restart()
        other.settle()
        other.sell(1)
        shop.cluster = other.cluster
        shop.calls = []
        shop.clock.steady = Milliseconds(shop.clock.steady.rawValue + 6_000)
        shop.handle([.tick])
        let head = shop.calls.first
        #expect(head != nil)
        if let head {
            shop.handle([.answered(call: head.id, shop.cluster.answer(head.payload))])
        }
        #expect(shop.core.head.frozen == .oldCopy)
    }

    @Test(
        "A new database can't register for a store that has an agent, until an operator allows a takeover"
    )
    func takesOver() {
        var shop = Shop()
        shop.sell(2)
        let old = shop.core.rows
        let new = InMemoryAgentRows(
            location: Shop.location,
            instance: Reference(unchecked: "fresh")
        )
        shop.restart(from: new)
        shop.settle()
        #expect(shop.core.head.epoch == 0)
        let refusal = shop.core.status().registrationRefusal
        guard case .storeTaken? = refusal else {
            Issue.record("\(String(describing: refusal))")
            return
        }
        #expect(shop.sell(1) == .unavailable(.notReady))
        shop.restart(takesOver: true)
        shop.settle()
        #expect(shop.core.head.epoch == 2)
        #expect(shop.core.head.firstEpoch == 2)
        #expect(shop.sell(1).receipt != nil)
        #expect(shop.stock().onHand == 97)
        // The old database is started again after the takeover.
        shop.restart(from: old)
        shop.settle()
        #expect(shop.core.head.frozen == .taken)
        #expect(LedgerAudit.check(shop.cluster.state).isEmpty)
    }

    @Test("An agent freezes when it finds that the ledger has frozen its store")
    func followsLedger() {
        var shop = Shop()
        shop.cut()
        let clone = shop.core.rows
        shop.sell(1)
        shop.reconnect()
        let right = shop.core.rows
        shop.cut()
        shop.restart(from: clone)
        shop.sell(1)
        // Submit the clone's fact directly, because registering would detect the fork before the ledger saw it.
        let row = shop.core.rows.fact(1)
        let submission = OutboxSubmission(
            request: shop.mint(),
            location: Shop.location,
            epoch: 1,
            firstSequence: 1,
            previousHash: .start,
            facts: row.map { [$0] } ?? [],
            completeThrough: nil
        )
        _ = shop.cluster.answer(.submit(submission))
        shop.restart(from: right)
        shop.reconnect()
        #expect(shop.core.head.frozen == .storeFrozen)
        #expect(shop.cluster.conflicts.map(\.kind) == [.fork])
    }

    @Test(
        "An agent resends its facts to a ledger restored from a backup, and then relearns its allotments"
    )
    func resends() {
        var shop = Shop()
        shop.sell(1)
        let backup = shop.cluster
        shop.sell(20)
        shop.submit(.receive(Receive(lines: [Shop.line(4)])))
        #expect(shop.core.head.outboxDepth == 0)
        shop.cut()
        shop.cluster = backup
        shop.isConnected = true
        shop.handle([.connected(to: nil)])
        #expect(shop.core.head.frozen == nil)
        shop.settle()
        #expect(shop.level().onHand == 83)
        #expect(shop.core.head.allotmentsUnknownThrough == nil)
        shop.expectAgreement()
    }

    @Test("After a ledger restore, an agent has no usable allotment until it has resent its facts")
    func waitsForAllotments() {
        var shop = Shop()
        let backup = shop.cluster
        shop.sell(1)
        shop.cut()
        shop.cluster = backup
        shop.isConnected = true
        shop.handle([.connected(to: nil)])
        let register = shop.calls.removeFirst()
        let answer = shop.cluster.answer(register.payload)
        shop.handle([.answered(call: register.id, answer)])
        #expect(shop.core.head.allotmentsUnknownThrough == 2 || shop.stock().usableAllotment == 0)
        #expect(shop.stock().usableAllotment == 0)
        shop.settle()
        #expect(shop.sell(1).receipt != nil)
        shop.expectAgreement()
    }

    @Test(
        "An agent treats a new cluster id as a restored ledger, and discards grants that the ledger has lost"
    )
    func noticesCluster() {
        var shop = Shop()
        shop.handle([.connected(to: Reference(unchecked: "first"))])
        shop.settle()
        let backup = shop.cluster
        // This grant comes after the backup, so the restored ledger doesn't have it.
        let ticket = shop.begin(.sell(Sell(lines: [Shop.line(30)])))
        let grant = shop.calls.removeFirst()
        shop.handle([.answered(call: grant.id, shop.cluster.answer(grant.payload))])
        #expect(shop.answers[ticket].receipt != nil)
        shop.calls = []
        shop.cut()
        shop.cluster = backup
        shop.isConnected = true
        shop.handle([.connected(to: Reference(unchecked: "second"))])
        shop.settle()
        #expect(shop.core.head.cluster == Reference(unchecked: "second"))
        shop.expectAgreement()
    }
}
