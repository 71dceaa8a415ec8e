import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite("The outbox")
struct OutboxTests {
    private func submissions(_ calls: [ClusterCall]) -> [OutboxSubmission] {
        calls.compactMap { call in
            if case .submit(let submission) = call.payload { submission } else { nil }
        }
    }

    @Test("An agent pipelines several submissions in order, within the ledger's credit")
    func pipelines() {
        var settings = AgentSettings.withWatermarks
        settings.factsPerSubmission = 2
        settings.policy = .overdraw
        var shop = Shop(settings: settings)
        shop.cut()
        for _ in 0..<9 { shop.sell(1) }
        shop.expectIdle()
        shop.isConnected = true
        shop.handle([.connected(to: nil)])
        let register = shop.calls.removeFirst()
        shop.handle([.answered(call: register.id, shop.cluster.answer(register.payload))])
        shop.expectIdle()
        let sent = submissions(shop.calls)
        #expect(sent.map(\.firstSequence) == [1, 3, 5, 7])
        #expect(sent.map(\.facts.count) == [2, 2, 2, 2])
        #expect(sent.allSatisfy { $0.completeThrough == nil })
        // The ledger now lowers its credit.
        shop.calls.removeAll { if case .submit = $0.payload { false } else { true } }
        let first = shop.calls.removeFirst()
        guard case .applied(let answer, credit: _) = shop.cluster.answer(first.payload) else {
            return
        }
        shop.handle([.answered(call: first.id, .applied(answer, credit: 3))])
        #expect(
            submissions(shop.calls).count == 3,
            "six facts are in flight, but the credit is three"
        )
        shop.settle()
        shop.expectAgreement()
    }

    @Test(
        "The first sale is submitted immediately, and sales made before its answer share the next submission"
    )
    func gathers() {
        var shop = Shop()
        shop.isConnected = false
        for _ in 0..<4 { shop.sell(1) }
        #expect(submissions(shop.calls).map(\.facts.count) == [1])
        let first = shop.calls.removeFirst()
        shop.handle([.answered(call: first.id, shop.cluster.answer(first.payload))])
        #expect(submissions(shop.calls).map(\.facts.count) == [3])
        shop.isConnected = true
        shop.settle()
        shop.expectAgreement()
    }

    /// A stocktake's facts are large, so 64 of them may not get through a slow link within a call's timeout.
    @Test(
        "The bytes of facts in flight stay within the limit, unless they belong to a single fact",
        arguments: [1, 500, 1_000]
    )
    func boundsBytes(bytesMax: Int) {
        var settings = AgentSettings.withWatermarks
        (settings.inFlightBytesMax, settings.factsPerSubmission) = (bytesMax, 2)
        settings.policy = .overdraw
        var shop = Shop(settings: settings)
        shop.cut()
        for _ in 0..<20 { shop.sell(1) }
        shop.handle([.connected(to: nil)])
        var most = 0
        while !shop.calls.isEmpty {
            let lengths = submissions(shop.calls).flatMap(\.facts).map(\.fact.bytes.count)
            #expect(lengths.count == 1 || lengths.reduce(0, +) <= bytesMax)
            most = max(most, lengths.count)
            let call = shop.calls.removeFirst()
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
        }
        #expect((most == 1) == (bytesMax == 1))
        shop.isConnected = true
        shop.settle()
        shop.expectAgreement()
    }

    @Test("When submissions arrive out of order, the agent resends from the ledger's last fact")
    func survivesOvertaking() {
        var settings = AgentSettings.withWatermarks
        settings.factsPerSubmission = 1
        var shop = Shop(settings: settings)
        shop.cut()
        for _ in 0..<3 { shop.sell(1) }
        shop.isConnected = true
        shop.handle([.connected(to: nil)])
        let register = shop.calls.removeFirst()
        shop.handle([.answered(call: register.id, shop.cluster.answer(register.payload))])
        shop.calls.sort { left, _ in if case .submit = left.payload { true } else { false } }
        shop.calls.swapAt(0, 2)
        shop.settle()
        shop.pass(300)
        shop.expectAgreement()
        #expect(shop.cluster.agent(Shop.location)?.factCount == shop.core.head.sequence)
    }

    @Test("Retries after failures use a growing, randomized backoff")
    func backsOff() {
        var shop = Shop()
        shop.cut()
        shop.sell(1)
        shop.handle([.connected(to: nil)])
        var pauses: [UInt64] = []
        for _ in 0..<14 {
            guard let call = shop.calls.first else {
                Issue.record("the agent made no call")
                return
            }
            shop.calls = []
            let failedAt = shop.clock.steady.rawValue
            shop.handle([.answered(call: call.id, .failed)])
            while shop.calls.isEmpty, shop.clock.steady.rawValue < failedAt + 40_000 {
                shop.clock.steady = Milliseconds(shop.clock.steady.rawValue + 10)
                shop.handle([.tick])
            }
            pauses.append(shop.clock.steady.rawValue - failedAt)
        }
        #expect(pauses.allSatisfy { $0 <= 30_010 })
        #expect(pauses.prefix(2).allSatisfy { $0 <= 410 })
        #expect(pauses.suffix(6).contains { $0 > 2_000 })
        #expect(Set(pauses).count > 6)
    }

    @Test("The delay histogram counts each acknowledgement once, by its oldest fact")
    func countsDelays() {
        var shop = Shop()
        shop.sell(1)
        shop.settle()
        #expect(shop.core.counts.delays.counts == [1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0])
        shop.cut()
        shop.sell(1)
        shop.pass(90_000)
        shop.sell(1)
        shop.reconnect()
        for _ in 0..<20 { shop.pass(1_000) }
        #expect(shop.core.counts.delays.counts == [1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0])
        #expect(shop.core.counts.delays.sum.rawValue >= 90_000)
        // A sale made before the clock was set back counts as having no delay.
        shop.cut()
        shop.sell(1)
        shop.clock.wall = LogTime(microseconds: 1)
        shop.reconnect()
        for _ in 0..<20 { shop.pass(1_000) }
        #expect(shop.core.counts.delays.counts[0] == 2)
    }

    @Test("An agent reconnects when its outbox stalls, and counts each reconnection")
    func redials() {
        var shop = Shop()
        shop.cut()
        shop.sell(1)
        shop.isConnected = false
        shop.handle([.connected(to: nil)])
        for _ in 0..<70 {
            shop.clock.steady = Milliseconds(shop.clock.steady.rawValue + 1_000)
            shop.handle([.tick])
            shop.calls = []
        }
        #expect(shop.redials == 2)
        #expect(shop.core.counts.redials == 2)
        shop.isConnected = true
        for _ in 0..<20 { shop.pass(5_000) }
        shop.expectAgreement()
    }

    @Test(
        "An idle agent's heartbeats advance the time through which the ledger knows the store's facts"
    )
    func sendsHeartbeats() {
        var shop = Shop()
        shop.sell(1)
        let before = shop.cluster.agent(Shop.location)?.knownThrough
        shop.madeCalls = []
        for _ in 0..<4 { shop.pass(AgentSettings().heartbeatInterval.rawValue) }
        let heads = submissions(shop.madeCalls)
        #expect(heads.count == 4)
        #expect(heads.allSatisfy { $0.facts.isEmpty && $0.completeThrough != nil })
        let after = shop.cluster.agent(Shop.location)?.knownThrough
        #expect((before?.microseconds ?? 0) < (after?.microseconds ?? 0))
    }

    @Test(
        "Acknowledged facts are deleted once they are old by the ledger's time, except the most recent ones"
    )
    func forgets() {
        var settings = AgentSettings.withWatermarks
        settings.retainedFactsMin = 5
        settings.watermarks?.highMin = 50
        var shop = Shop(settings: settings)
        let ids = (0..<20).map { _ in shop.mint() }
        let answers = ids.map { shop.sell(1, id: $0) }
        #expect(shop.core.head.firstRetained == 1)
        // The agent's wall clock has no effect on retention.
        shop.clock.wall = LogTime(microseconds: 9_000_000_000_000_000)
        shop.sell(1)
        #expect(shop.core.head.firstRetained == 1)
        for _ in 0..<8 {
            shop.cluster.pass(86_400_000)
            shop.sell(1)
            shop.sell(1)
        }
        #expect(shop.core.head.firstRetained > 10)
        #expect(shop.core.head.sequence - shop.core.head.firstRetained >= 4)
        #expect(shop.core.rows.fact(1) == nil)
        #expect(shop.core.rows.fact(shop.core.head.firstRetained) != nil)
        #expect(answers.allSatisfy { $0.receipt != nil })
        shop.restart()
        shop.settle()
        #expect(shop.core.head.frozen == nil)
        // The answer is gone with its fact, but the request is still not booked again.
        let sequence = shop.core.head.sequence
        #expect(shop.sell(1, id: ids[0]) == .refused(.idempotencyKeyReused(ids[0])))
        #expect(shop.core.head.sequence == sequence)
        shop.expectAgreement()
    }

    @Test("An agent freezes if a restored ledger lacks facts that the agent has already deleted")
    func findsLostLedger() {
        var settings = AgentSettings.withWatermarks
        settings.retainedFactsMin = 2
        var shop = Shop(settings: settings)
        let backup = shop.cluster
        for _ in 0..<5 { shop.sell(1) }
        for _ in 0..<9 {
            shop.cluster.pass(86_400_000)
            shop.sell(1)
        }
        #expect(shop.core.head.firstRetained > 2)
        shop.cut()
        shop.cluster = backup
        shop.reconnect()
        #expect(shop.core.head.frozen == .ledgerLost)
    }
}
