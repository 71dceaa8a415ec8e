import Ledger
import Testing

@Suite struct OrderTests {
    private let ana = Recipient(name: "Ana", contact: "ana@example.com", address: "Praça 1")

    @Test func `an order gets a number of its own, and keeps its recipient to the end`() throws {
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

    @Test func `a number that is given stays`() throws {
        var scene = Scene.stocked()
        scene.run(
            .reserve(.first, .line(1)),
            .confirm(Confirm(reservation: .first, order: .order, recipient: ana))
        )
        #expect(try scene.reservation(.first).orderReference == .order)
    }

    @Test func `only a recipient needs members that read it`() {
        let levels = [nil, ana].map { recipient in
            Request(
                id: RequestID(unchecked: "r"),
                actor: Actor(unchecked: "a"),
                command: .confirm(Confirm(reservation: .first, recipient: recipient))
            ).level
        }
        #expect(levels == [.first, .shops])
    }
}
