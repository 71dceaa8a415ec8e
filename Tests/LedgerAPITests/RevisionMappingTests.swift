import Ledger
import LedgerAPI
import SwiftProtobuf
import Testing

@Suite struct `Revisions, voids and a source's health in protobuf` {
    private static let line = StockLine(sku: Samples.sku, location: Samples.store, quantity: 2)
    private static let health = SourceHealth(
        quarantinedRows: 1,
        differingItems: 2,
        silentTables: ["sales"],
        isHalted: true
    )
    private static let void = ReturnGoods(
        origin: .reservation(Samples.reservation),
        lines: [ReturnLine(sku: Samples.sku, soldAt: Samples.store, quantity: 1)],
        voids: true
    )

    private static func order(_ change: (inout BookPaidOrder) -> Void) -> Command {
        var order = BookPaidOrder(
            source: Reference(unchecked: "shop"),
            number: Reference(unchecked: "7"),
            lines: [
                OrderLine(
                    sku: Samples.sku,
                    location: Samples.store,
                    quantity: 2,
                    price: Samples.euros
                )
            ],
            payment: nil
        )
        change(&order)
        return order.command
    }

    private static func heartbeat(_ health: SourceHealth?) -> Command {
        var command = SubmitFacts(
            location: Samples.store,
            epoch: 1,
            firstSequence: 1,
            previousHash: .start,
            facts: []
        )
        command.sourceHealth = health
        return command.command
    }

    @Test func `each new field of a command round-trips, and a healthy source differs from none`()
        throws
    {
        let revised = Self.order {
            ($0.payment, $0.revision, $0.paid, $0.isCancelled) = (
                Samples.document, 3, Samples.euros, true
            )
            $0.refunds = [ShopRefund(id: Samples.document, amount: Samples.euros)]
        }
        let heartbeats = [Self.health, SourceHealth(), nil].map(Self.heartbeat)
        for command in [Self.order { _ in }, revised, Self.void.command] + heartbeats {
            let request = Samples.request(command)
            let read = try CommandMethod(command).request(from: request.methodBytes.span.bytes)
            #expect(read.request == request)
        }
    }

    @Test func `an order keeps its booking and the entries that were taken back`() {
        var order = Samples.held(.confirmed)
        order.booking = OrderBooking(revision: 3, lines: [Self.line], uncovered: [Self.line])
        order.takenBack = [
            TakenBackEntry(
                kind: .waiver,
                reference: nil,
                amounts: [Samples.euros],
                originalVersion: 2,
                version: 3
            ),
            TakenBackEntry(
                kind: .payment,
                reference: Samples.document,
                amounts: [],
                originalVersion: 0,
                version: 4
            ),
        ]
        #expect(Reservation(ProtoReservation(order)) == order)
    }

    @Test
    func `a void has a payload version of its own, so that an older node books no return for it`() {
        let fact = Fact(command: Self.void.command)
        let written = FactPayload.encode(fact)
        let known = (1...8 as ClosedRange<UInt32>).filter {
            FactPayload.decode(
                kind: written.kind,
                version: $0,
                bytes: written.bytes,
                at: Samples.store
            ) == .known(fact)
        }
        #expect(written.version == 7 && known == [7])
    }

    @Test(arguments: [false, true])
    func `taking back must name an entry`(declinesWaiver: Bool) throws {
        var message = ProtoTakeBackPaymentRequest()
        (message.requestID, message.actor, message.reservationID) = ("r", "a", "order")
        if declinesWaiver { message.waiver = false }
        let bytes: [UInt8] = message.wireBytes
        let problem = #expect(throws: Problem.self) {
            try CommandMethod(kind: .takeBackPayment)?.request(from: bytes.span.bytes)
        }
        #expect(problem?.violations.map(\.field) == ["payment"])
    }
}
