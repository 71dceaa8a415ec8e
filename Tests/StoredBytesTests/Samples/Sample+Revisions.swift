@testable import Ledger

/// The samples of other shops' revisions, of entries that are taken back, and of the health of a store's source.
extension Sample {
    private static let sourceHealth = SourceHealth(
        quarantinedRows: 501,
        differingItems: 502,
        silentTables: ["sales", "stock"],
        isHalted: true
    )

    static var revisionCommands: Named<Command> {
        let unpaid = BookPaidOrder(
            source: instance,
            number: number,
            lines: [OrderLine(sku: tea, location: north, quantity: 503, price: price)],
            payment: nil
        )
        let revised = with(unpaid) {
            ($0.payment, $0.revision, $0.paid, $0.isCancelled) = (paymentID, 504, otherPrice, true)
            $0.refunds = [ShopRefund(id: returnID, amount: Money(amount: 505, currency: "EUR"))]
        }
        let void = ReturnGoods(
            origin: .reservation(holdID),
            lines: [ReturnLine(sku: tea, soldAt: north, quantity: 506)],
            voids: true
        )
        let heartbeat = SubmitFacts(
            location: north,
            epoch: 507,
            firstSequence: 508,
            previousHash: otherHash,
            facts: []
        )
        let all: Named<Command> = [
            ("bookPaidOrder without a payment", unpaid.command),
            ("bookPaidOrder with a revision", revised.command),
            ("returnGoods that voids", void.command),
            (
                "submitFacts with a source's health",
                with(heartbeat) { $0.sourceHealth = sourceHealth }.command
            ),
        ]
        return all
            + forms(
                TakeBackPayment(reservation: holdID, entry: .payment(paymentID)),
                [
                    "a refund and a reason": {
                        ($0.entry, $0.reason) = (.refund(returnID), reason)
                    },
                    "a waiver": { $0.entry = .waiver },
                ]
            )
    }

    static let agentOfSource = with(linkedAgent) { $0.sourceHealth = sourceHealth }

    static let revisedOrder = with(pricedOrder) {
        $0.booking = OrderBooking(
            revision: 511,
            lines: [StockLine(sku: tea, location: north, quantity: 512)],
            uncovered: [StockLine(sku: tea, location: north, quantity: 513)]
        )
        $0.takenBack = [
            TakenBackEntry(
                kind: .refund,
                reference: returnID,
                amounts: [price],
                originalVersion: 514,
                version: 515
            )
        ]
    }
}
