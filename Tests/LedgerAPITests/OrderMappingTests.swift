import Ledger
import LedgerAPI
import SwiftProtobuf
import Testing

@Suite struct `Orders in protobuf` {
    @Test(arguments: Samples.orderCommands)
    func `each command about orders round-trips through its unary method`(command: Command) throws {
        let request = Samples.request(command)
        let read = try CommandMethod(command).request(from: request.methodBytes.span.bytes)
        #expect(read.request == request)
    }

    @Test(arguments: [
        Samples.recipient, Samples.recipient.redacted, Recipient(name: "Bo", contact: "1"),
        Recipient(redactedForDelivery: false),
    ])
    func `a recipient round-trips, and stays a delivery or a pick-up without its text`(
        recipient: Recipient
    ) {
        var order = Samples.held(.confirmed)
        order.recipient = recipient
        #expect(Reservation(ProtoReservation.withRecipient(order)) == order)
        #expect(!ProtoReservation(order).hasRecipient)
    }

    @Test func `an erasure has the result done, which released clients can read`() {
        let answer = ProtoAnswer(Samples.answer(.erased([Samples.reservation])))
        #expect(answer.result == .done(ProtoDone()))
        #expect(answer.erasedOrders == [Samples.reservation.text])
    }

    @Test func `an order's message has its totals without the released units`() {
        var order = Samples.held(.confirmed)
        let price = Money(amount: 100, currency: "EUR")
        order.terms = OrderTerms(
            prices: [price, price],
            total: [Money(amount: 1_000, currency: "EUR")]
        )
        order.tillPayments = [
            TillPayment(receipt: Samples.document, amount: price, listAmount: 200)
        ]
        let terms = ProtoReservation(order).terms
        #expect(terms.total.map(\.amount) == [1_000])
        #expect(terms.currentTotal.map(\.amount) == [700])
        // The till took 100 and gave a discount of 100, and a returned unit takes 100 more off.
        #expect(terms.amountDue.map(\.amount) == [400])
    }

    @Test func `a fact has payload version 3 only if it uses a field that 0.2.0 lacks`() {
        let line = StockLine(sku: Samples.sku, location: Samples.store, quantity: 1)
        func handOver(releasesRest: Bool) -> Fact {
            let command = Fulfill(
                reservation: Samples.reservation,
                lines: [line],
                releasesRest: releasesRest
            )
            return Fact(
                command: .fulfill(command),
                prices: [Samples.euros],
                payment: Samples.tillPayment
            )
        }
        let goodsBack = Fact(command: Samples.goodsBack(refund: nil), payment: Samples.tillPayment)
        let facts: [(fact: Fact, version: UInt32)] = [
            (handOver(releasesRest: false), 2), (handOver(releasesRest: true), 3), (goodsBack, 3),
        ]
        for (fact, version) in facts {
            let written = FactPayload.encode(fact)
            #expect(written.version == version)
            let read = (1...4).map {
                FactPayload.decode(
                    kind: written.kind,
                    version: $0,
                    bytes: written.bytes,
                    at: Samples.store
                )
            }
            #expect(read.map { $0 == .known(fact) } == (1...4).map { $0 == version })
        }
    }

    @Test func `a thousand changed prices still fit into a call's trailers`() throws {
        let lines = (0..<1_000).map {
            LinePrice(
                sku: SKU(unchecked: "item-\($0)"),
                location: Samples.store,
                price: Samples.euros
            )
        }
        let bytes = Problem(.priceChanged(Samples.reservation, lines)).statusBytes()
        #expect(bytes.count <= 4_096)
        let problem = try #require(Problem.decode(statusBytes: bytes)).problem
        #expect(!problem.currentPrices.isEmpty && lines.starts(with: problem.currentPrices))
        #expect(problem.message.contains("and 999 more"))
    }

    @Test func `violations name the fields of a booked order and of a refund`() {
        func fields(_ message: some Message, _ kind: JournalRow.Kind) -> [String] {
            let bytes: [UInt8] = message.wireBytes
            do throws(Problem) {
                _ = try CommandMethod(kind: kind)?.request(from: bytes.span.bytes)
                return []
            } catch {
                return error.violations.map(\.field)
            }
        }
        var order = ProtoBookPaidOrderRequest()
        (order.requestID, order.actor, order.source, order.number) = ("r", "a", "a:b", "1")
        order.lines = [.with { ($0.sku, $0.quantity) = ("tea", 1) }]
        #expect(
            Set(fields(order, .bookPaidOrder))
                .isSuperset(of: [
                    "source", "lines[0].location_id", "lines[0].price",
                ])
        )
        var goods = ProtoCommand(Samples.request(Samples.goodsBack(refund: Samples.tillPayment)))
            .return
        goods.refund.receipt = ""
        goods.refund.tenders[0].label = "two words"
        #expect(
            Set(fields(goods, .returnGoods)).isSuperset(of: [
                "refund.receipt", "refund.tenders[0].label",
            ])
        )
    }
}
