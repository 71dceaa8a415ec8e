import Ledger
import Testing

@Suite struct OrderTests {
    private let ana = Recipient.ana

    @Test
    func
        `an order with a recipient gets a generated number and keeps the recipient after fulfilment`()
        throws
    {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(1)), .reserve(.second, .line(1)))
        let both = [ReservationID.first, .second].map {
            Command.confirm(Confirm(reservation: $0, recipient: ana))
        }
        scene.run(.batch(Batch(commands: both)), .fulfill(.first, .line(1)))
        let rows = scene.state.journal.filter { $0.kind == .confirm }
        #expect(rows.map(\.document?.text) == ["W8", "W9"])
        let order = try scene.reservation(.first)
        #expect(order.orderReference?.text == "W8" && order.recipient == ana)
        #expect(LedgerAudit.check(scene.state) == [])
        for row in rows {
            var bytes: [UInt8] = []
            row.encode(into: &bytes)
            let read = try JournalRow.decode(bytes.span.bytes)
            #expect(read == row)
        }
    }

    @Test func `an order keeps the number that the client supplies`() throws {
        var scene = Scene.stocked()
        scene.run(
            .reserve(.first, .line(1)),
            .confirm(Confirm(reservation: .first, order: .order, recipient: ana))
        )
        #expect(try scene.reservation(.first).orderReference == .order)
    }
}
