import Ledger
import Testing

@Suite struct PaidOrderTests {
    private let id = ReservationID(unchecked: "market:A-1")

    private func order(
        _ lines: StockLine...,
        source: String = "market",
        number: String = "A-1"
    ) -> BookPaidOrder {
        BookPaidOrder(
            source: Reference(unchecked: source),
            number: Reference(unchecked: number),
            lines: lines.map {
                OrderLine(
                    sku: $0.sku,
                    location: $0.location,
                    quantity: $0.quantity,
                    price: .euros(cents: 80)
                )
            },
            payment: Reference(unchecked: "pi_1"),
            recipient: .ana
        )
    }

    @Test
    func
        `an order that was paid elsewhere is confirmed and paid at its own prices, and booked once`()
        throws
    {
        var scene = Scene.shop()
        scene.run(.bookPaidOrder(order(.line(2), .line(1, .pear), .line(1))))
        let booked = try scene.reservation(id)
        #expect(booked.state == .confirmed && booked.isPaid && booked.orderReference?.text == "A-1")
        #expect(
            booked.lines.map(\.requested) == [3, 1] && booked.agreedTotal == [.euros(cents: 320)]
        )
        #expect(scene.state.recipient(of: id) == .ana && booked.recipient?.isRedacted == true)
        #expect(
            scene.send(.bookPaidOrder(order(.line(2)))).outcome == .refused(.reservationExists(id))
        )
        scene.run(.bookPaidOrder(order(.line(2), source: "other-market")), .fulfill(id))
        #expect(scene.level().reserved == 2)
        try scene.expectSoundJournal()
    }

    @Test
    func `invariant 4: missing units open a conflict that names the order, until they arrive`()
        throws
    {
        var scene = Scene.shop()
        scene.run(.bookPaidOrder(order(.line(13))))
        let conflict = try #require(scene.conflict(.oversold(scene.key())))
        #expect(conflict.quantity == 3 && conflict.promises == [id])
        try scene.expectSoundJournal()
        scene.run(.receive(.line(3)))
        #expect(try scene.conflict(.oversold(scene.key())) == nil)
    }

    @Test func `an archived item at a closed location is booked, but an unknown one is refused`()
        throws
    {
        var scene = Scene.shop()
        scene.run(.item(.late, state: .archived), .location(.south, state: .closed))
        #expect(
            scene.send(.bookPaidOrder(order(.line(1, .unknown)))).outcome
                == .refused(.itemNotFound(.unknown))
        )
        scene.run(.bookPaidOrder(order(.line(1, .late, at: .south))))
        try scene.expectSoundJournal()
    }

    @Test(arguments: [5, 12] as [Quantity])
    func `a connected store's allotment is recalled first, even if it covers only a part`(
        units: Quantity
    ) throws {
        var (scene, chain) = Scene.withConnectedStore()
        let request = Request(.bookPaidOrder(order(.line(units))))
        let rows = scene.state.journal.count
        #expect(
            scene.send(request).levelsToRecall.map(\.sku) == [.apple]
                && scene.state.journal.count == rows
        )
        scene.report(&chain, .returning(8))
        #expect(scene.send(request).outcome.reservation?.id == id)
        #expect(try scene.conflict(.oversold(scene.key()))?.quantity == (units > 10 ? 2 : nil))
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    func `the order is booked if the store doesn't answer the recall or is offline`(
        isOffline: Bool
    ) throws {
        var (scene, _) = Scene.withConnectedStore()
        var request = Request(.bookPaidOrder(order(.line(5))))
        if isOffline { try scene.disconnectStore() } else { request.skipsRecall = true }
        #expect(scene.send(request).outcome.reservation?.id == id)
        #expect(try scene.conflict(.oversold(scene.key()))?.quantity == 3)
    }

    @Test func `a retired order is not booked again`() throws {
        var scene = Scene.shop()
        let command = Command.bookPaidOrder(order(.line(1)))
        scene.run(.setRetention(SetRetention(days: 8)), command, .fulfill(id))
        let closed = try scene.reservation(id)
        for _ in 0..<2 { scene.pass(milliseconds: 20 * 86_400_000) }
        #expect(scene.state.reservation(id) == nil && command.returnedTo == [.reservation(id)])
        var request = Request(command)
        request.copies = [DocumentSnapshot(.reservation(closed), asOf: scene.state.header.logTime)]
        #expect(scene.send(request).outcome == .refused(.reservationExists(id)))
    }

    @Test func `an ambiguous id, a long id and two prices for one line are invalid`() {
        func fields(_ order: BookPaidOrder) -> [String] {
            Request(.bookPaidOrder(order)).validate().map(\.field)
        }
        #expect(fields(order(.line(1), source: "a:b")) == ["source"])
        #expect(fields(order(.line(1), number: String(repeating: "9", count: 57))) == [])
        #expect(fields(order(.line(1), number: String(repeating: "9", count: 58))) == ["number"])
        var twice = order(.line(1), .line(1))
        twice.lines[1].price.amount = 81
        #expect(fields(twice) == ["lines[1].price"])
        #expect(
            Request(.batch(.bookPaidOrder(order(.line(1))))).validate().map(\.field) == [
                "commands[0].command"
            ]
        )
    }
}
