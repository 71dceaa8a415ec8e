import Ledger
import Testing

struct OrderNumberTests {
    private let number = Reference(unchecked: "A-1")

    private func confirm(_ id: ReservationID, as number: Reference? = nil) -> Command {
        .confirm(Confirm(reservation: id, order: number ?? self.number))
    }

    private func twoCarts() -> Scene {
        var scene = Scene.stocked()
        scene.featureVersion = .newest
        scene.run(.reserve(.first, .line(1)), .reserve(.second, .line(1)))
        return scene
    }

    @Test func `a second order can't have the number of an open or a cancelled one`() throws {
        var scene = twoCarts()
        scene.run(confirm(.first))
        #expect(scene.send(confirm(.second)).outcome == .refused(.orderNumberTaken(number)))
        scene.run(.release(.first))
        #expect(scene.send(confirm(.second)).outcome == .refused(.orderNumberTaken(number)))
        #expect(try scene.reservation(.second).state == .held)
        scene.run(confirm(.second, as: Reference(unchecked: "A-2")))
    }

    @Test func `a batch can't give one number to two orders, and its refusal takes no number`() {
        var scene = twoCarts()
        let both = scene.send(.batch(confirm(.first), confirm(.second)))
        #expect(both.outcome == .refused(.batchRefused(index: 1, .orderNumberTaken(number))))
        scene.run(confirm(.second))
    }

    @Test func `entries of older feature versions share numbers, which later orders can't take`() {
        var scene = twoCarts()
        let third = ReservationID(unchecked: "third")
        scene.featureVersion = .thirdRelease
        scene.run(confirm(.first), confirm(.second), .reserve(third, .line(1)))
        scene.featureVersion = .newest
        #expect(scene.send(confirm(third)).outcome == .refused(.orderNumberTaken(number)))
    }

    @Test func `each source has its own numbers`() {
        var scene = twoCarts()
        func paid(at source: String) -> Command {
            let price = Money(amount: 100, currency: "EUR")
            return .bookPaidOrder(
                BookPaidOrder(
                    source: Reference(unchecked: source),
                    number: number,
                    lines: [OrderLine(sku: .apple, location: .north, quantity: 1, price: price)],
                    payment: number
                )
            )
        }
        scene.run(paid(at: "market"), confirm(.first), paid(at: "bazaar"))
        #expect(scene.send(paid(at: "market")).outcome.refusal?.reason == .reservationExists)
    }

    @Test func `a generated number avoids the number that a client has chosen`() throws {
        var scene = twoCarts()
        let next = "W\(scene.state.header.journalSequence + 2)"
        let ana = Recipient(name: "Ana", contact: "ana@example.com")
        scene.run(
            confirm(.first, as: Reference(unchecked: next)),
            .confirm(Confirm(reservation: .second, recipient: ana))
        )
        #expect(try scene.reservation(.second).orderReference?.text == "\(next)-2")
    }
}
