import Ledger
import Testing

@Suite struct IdempotencyTests {
    @Test func `the same request gets the same answer, marked as a replay`() throws {
        var scene = Scene.stocked()
        let first = scene.send(.sell(.line(4)), id: "again")
        scene.run(.receive(.line(1)))
        let rows = scene.state.journal.count
        let second = scene.send(.sell(.line(4)), id: "again")
        #expect(second.replayed)
        #expect(!first.replayed)
        var unmarked = second
        unmarked.replayed = false
        #expect(unmarked == first)
        #expect(scene.level().onHand == 7)
        #expect(scene.state.journal.count == rows)
        #expect(scene.changes.isEmpty)
    }

    @Test func `a repeated request gets its original refusal even if it would now succeed`() {
        var scene = Scene.stocked()
        let first = scene.send(.sell(.line(11)), id: "again")
        scene.run(.receive(.line(100)))
        let second = scene.send(.sell(.line(11)), id: "again")
        #expect(second.outcome == first.outcome)
        #expect(second.outcome.isRefusal)
        #expect(second.replayed)
    }

    @Test
    func `reusing a request id for a different command is refused and keeps the original answer`() {
        var scene = Scene.stocked()
        scene.run(.receive(.line(1)))
        let first = scene.send(.sell(.line(4)), id: "again")
        let rows = scene.state.journal.count
        let other = scene.send(.sell(.line(5)), id: "again")
        #expect(
            other.outcome == .refused(.idempotencyKeyReused(RequestID(unchecked: "again")))
        )
        #expect(!other.replayed)
        #expect(other.position == scene.state.header.position)
        #expect(scene.state.journal.count == rows)
        #expect(scene.send(.sell(.line(4)), id: "again").outcome == first.outcome)
    }

    @Test func `a request that a different actor repeats gets the original answer`() {
        var scene = Scene.stocked()
        let id = RequestID(unchecked: "again")
        let command = Command.sell(.line(4))
        _ = scene.send(Request(id: id, actor: Actor(unchecked: "till"), command: command))
        let answer = scene.send(Request(id: id, actor: Actor(unchecked: "app"), command: command))
        #expect(answer.replayed)
        #expect(scene.level().onHand == 6)
    }

    @Test func `a request of any kind changes nothing when it is repeated`() {
        var scene = Scene.stocked()
        let commands: [Command] = [
            .item(.pear), .location(.south), .receive(.line(3)), .adjust(.line(-1)),
            .sell(.line(1)), .reserve(.first, .line(2)), .extend(.first, ttl: 5_000),
            .fulfill(.first, .line(1)), .confirm(.first), .release(.first),
        ]
        for (index, command) in commands.enumerated() {
            let first = scene.send(command, id: "id-\(index)")
            let before = scene.state.digest()
            let second = scene.send(command, id: "id-\(index)")
            #expect(second.outcome == first.outcome)
            #expect(second.position == first.position)
            #expect(second.replayed)
            var after = scene.state.digest()
            after.position = before.position
            after.header = before.header
            #expect(after == before)
        }
    }

    // MARK: Old answers

    private let day = LedgerLimits.answerRetentionMin.rawValue

    @Test func `invariant 8: a request is booked once, however late it is repeated`() {
        var scene = Scene.stocked()
        scene.featureVersion = .newest
        let delivery = Command.receive(.line(4))
        let batch = Command.batch(.receive(.line(1)), .receive(.line(2)))
        let first = scene.send(delivery, id: "delivery")
        scene.send(batch, id: "batch")
        for days: UInt64 in [1, 400] {
            scene.pass(milliseconds: days * day + 3_600_000)
            let again = scene.send(delivery, id: "delivery")
            #expect(again.replayed && again.position == first.position)
            #expect(scene.send(batch, id: "batch").replayed)
            let other = scene.send(.receive(.line(5)), id: "delivery")
            #expect(other.outcome.refusal?.reason == .idempotencyKeyReused)
            let request = Request(
                id: RequestID(unchecked: "delivery"),
                actor: Actor(unchecked: "till"),
                command: delivery
            )
            #expect(
                LedgerRules.validate(request, featureVersion: .newest, on: &scene.state).replayed
            )
        }
        #expect(scene.level().onHand == 17)
    }

    @Test func `invariant 12: the rules remember an answer until the horizon passes it`() {
        var scene = Scene.stocked()
        scene.featureVersion = .newest
        scene.run(.setRetention(SetRetention(days: 8)))
        scene.send(.receive(.line(4)), id: "again")
        for _ in 1...8 { scene.pass(milliseconds: day) }
        #expect(scene.send(.receive(.line(4)), id: "again").replayed)
        scene.pass(milliseconds: day)
        #expect(!scene.send(.receive(.line(4)), id: "again").replayed)
    }

    @Test func `an entry of an older feature version runs a request again after a day`() {
        var scene = Scene.stocked()
        let first = scene.send(.receive(.line(4)), id: "again")
        // The next entry comes one microsecond before the answer is a day old.
        scene.clock = first.logTime.microseconds + day * 1_000 - 1
        #expect(scene.send(.receive(.line(4)), id: "again").replayed)
        #expect(scene.level().onHand == 14)
        let second = scene.send(.receive(.line(4)), id: "again")
        #expect(!second.replayed)
        #expect(second.position == scene.state.header.position)
        #expect(scene.level().onHand == 18)
        #expect(scene.send(.receive(.line(4)), id: "again").position == second.position)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func `an entry of an older feature version can reuse an id for another command after a day`() {
        var scene = Scene.stocked()
        scene.send(.receive(.line(4)), id: "again")
        scene.pass(milliseconds: day + 1)
        scene.send(.sell(.line(1)), id: "again")
        #expect(scene.level().onHand == 13)
        #expect(scene.send(.sell(.line(1)), id: "again").replayed)
    }

    @Test
    func
        `a sale that is repeated after the rules forgot its answer is refused as an existing sale`()
    {
        var scene = Scene.stocked()
        scene.send(.sell(.line(4)), id: "sale-9")
        scene.pass(milliseconds: day + 1)
        let answer = scene.send(.sell(.line(4)), id: "sale-9")
        #expect(answer.outcome == .refused(.saleExists(SaleID(unchecked: "sale-9"))))
        #expect(scene.level().onHand == 6)
    }
}
