import Ledger
import Testing

@Suite struct MarkPaidTests {
    private static let payment = Reference(unchecked: "pi_1")
    private let pay = Command.markPaid(MarkPaid(reservation: .first, payment: payment))
    private let confirm = Command.confirm(Confirm(reservation: .first))

    @Test func `an order keeps its payment's reference and time after it is fulfilled`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(2)), confirm)
        var expected = try scene.reservation(.first)
        let answer = scene.send(pay)
        expected.payment = OrderPayment(reference: Self.payment, time: answer.logTime)
        expected.version += 1
        #expect(answer.outcome == .reservation(expected))
        let row = try #require(scene.state.journal.last)
        #expect(row.kind == .markPaid && row.document == Self.payment && row.movements.isEmpty)
        scene.run(.fulfill(.first, .line(2)))
        #expect(try scene.reservation(.first).payment == expected.payment)
        try scene.expectSoundJournal()
    }

    @Test func `an order can be paid after its goods were handed over`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(2)), confirm, .fulfill(.first, .line(2)), pay)
        let order = try scene.reservation(.first)
        #expect(order.state == .fulfilled && order.payment?.reference == Self.payment)
        try scene.expectSoundJournal()
    }

    @Test func `retrying a payment returns the original answer, and a second payment is refused`()
        throws
    {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(1)), confirm)
        let first = scene.send(pay, id: "pay")
        let retry = scene.send(pay, id: "pay")
        #expect(retry.replayed && retry.outcome == first.outcome)
        let other = MarkPaid(reservation: .first, payment: Reference(unchecked: "pi_2"))
        for command in [pay, .markPaid(other)] {
            #expect(scene.send(command).outcome == .refused(.alreadyPaid(.first, Self.payment)))
        }
        #expect(try .reservation(scene.reservation(.first)) == first.outcome)
        try scene.expectSoundJournal()
    }

    @Test
    func `marking an unknown, unconfirmed, expired or released reservation as paid is refused`()
        throws
    {
        var scene = Scene.stocked()
        #expect(scene.send(pay).outcome == .refused(.reservationNotFound(.first)))
        scene.run(.reserve(.first, .line(1)))
        #expect(scene.send(pay).outcome == .refused(.reservationNotConfirmed(.first)))
        scene.clock = try scene.reservation(.first).expireTime.microseconds
        #expect(scene.send(pay).outcome == .refused(.reservationExpired(.first)))
        scene.run(confirm, .release(Release(reservation: .first)))
        #expect(scene.send(pay).outcome == .refused(.reservationClosed(.first, .released)))
        try scene.expectSoundJournal()
    }

    @Test func `a batch confirms an order and marks it as paid atomically`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(1)))
        #expect(scene.send(.batch(Batch(commands: [confirm, pay, pay]))).outcome.isRefusal)
        #expect(try scene.reservation(.first).state == .held)
        scene.run(.batch(Batch(commands: [confirm, pay])))
        #expect(try scene.reservation(.first).payment?.reference == Self.payment)
        try scene.expectSoundJournal()
    }
}
