package import Ledger

/// A request from a till or the back office to the store's agent.
package struct TillRequest: Equatable, Sendable {
    /// The idempotency key: a repeated id gets the same answer.
    package var id: RequestID
    /// A command that moves or counts goods (``Command/isPhysical``), or sets a price (`SetOffer`).
    package var command: Command
    /// The unit prices that override the shelf prices, for a sale or for an order's lines without an agreed price.
    package var prices: [ItemPrice]
    /// For a count, whether to use the agent's current stock as the book quantity instead of the lines' own values.
    package var countsAgainstBook: Bool
    /// The payment or the refund, whose `receipt` holds only the day (YYMMDD) until the agent numbers it.
    package var payment: Payment?
    /// For a sale, the goods that the customer returns on the same receipt.
    package var exchanged: ExchangedGoods?
    /// Whether someone has the goods in hand, so that a sale or a shipment may exceed the stock, and a delivery its order.
    package var isInHand = false
    /// For a count that several people make, the action on the open count.
    package var countStep: CountStep?
    /// For a count, how many of the counted units are damaged or set aside, for the items where that was entered.
    package var damaged: [ItemLine] = []
    /// For a part of a count, the ``AgentStock/corrections`` that were read with each line's book, by the line's index.
    package var corrections: [Int: Quantity] = [:]
    /// For a sale, the amounts that a scale printed, in minor units, by the index of the command's line.
    package var totals: [Int: Int64] = [:]
    /// Whether `prices` may differ from the store's, which they may not for a cashier.
    ///
    /// It isn't part of the digest, so a retry gets its answer whoever sends it, and whatever the prices are by then.
    package var maySetPrices = true

    package init(
        id: RequestID,
        command: Command,
        prices: [ItemPrice] = [],
        countsAgainstBook: Bool = false
    ) {
        self.id = id
        self.command = command
        self.prices = prices
        self.countsAgainstBook = countsAgainstBook
    }

    /// A hash of the request's content, which detects an id that is reused for another request.
    var digest: UInt64 {
        var digest = command.payloadDigest() ^ (countsAgainstBook ? 1 : 0)
        for price in prices {
            for byte in Array(price.sku.text.utf8) + Array(price.price.currency.utf8) {
                digest = (digest ^ UInt64(byte)) &* 0x100_0000_01B3
            }
            digest = (digest ^ UInt64(bitPattern: price.price.amount)) &* 0x100_0000_01B3
        }
        var remainder: [UInt8] = isInHand ? [0] : []
        if let countStep { remainder.append(countStep.rawValue) }
        for line in damaged { remainder += "\(line.sku.text)=\(line.quantity);".utf8 }
        for (index, total) in totals.sorted(by: { $0.key < $1.key }) {
            remainder += "\(index):\(total);".utf8
        }
        for (index, seen) in corrections.sorted(by: { $0.key < $1.key }) {
            remainder += "\(index)~\(seen);".utf8
        }
        payment?.encode(into: &remainder)
        if let exchanged {
            remainder += "\(Command.returnGoods(exchanged.goods).payloadDigest())".utf8
            exchanged.refund.encode(into: &remainder)
        }
        for byte in remainder { digest = (digest ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return digest
    }
}

/// The return within an exchange.
package struct ExchangedGoods: Equatable, Sendable {
    /// The label of the tender that moves a refund to the new sale, which both payments have with the same amount.
    package static let tender = Reference(unchecked: "EXCHANGE")

    package var goods: ReturnGoods
    package var refund: Payment

    package init(goods: ReturnGoods, refund: Payment) {
        self.goods = goods
        self.refund = refund
    }

    /// Whether the refund and the sale's payment can share one receipt.
    func fits(_ payment: Payment?) -> Bool {
        func credit(_ payment: Payment) -> Int128 {
            payment.tenders.reduce(0) { $0 + ($1.label == Self.tender ? Int128($1.amount) : 0) }
        }
        guard let payment else { return false }
        return payment.receipt == refund.receipt && payment.currency == refund.currency
            && credit(payment) == credit(refund)
    }
}

/// The unit price of an item.
package struct ItemPrice: Equatable, Sendable {
    package var sku: SKU
    package var price: Money

    package init(sku: SKU, price: Money) {
        self.sku = sku
        self.price = price
    }
}

/// The agent's answer to a till's request.
package enum TillAnswer: Equatable, Sendable {
    /// The request succeeded, and is durable in the agent's database.
    case done(TillReceipt)
    /// A rule refused the request, and a retry gets the same refusal.
    case refused(Refusal)
    /// The agent can't accept the request now, and hasn't applied it, unless the reason is `returnUndecided`.
    case unavailable(AgentUnavailability)
}

/// Why the agent cannot accept a till's request at the moment.
package enum AgentUnavailability: Equatable, Sendable {
    /// The agent hasn't downloaded its mirror yet.
    case notReady
    /// The agent has stopped selling until the store is reprovisioned.
    case frozen(AgentHead.Frozen)
    /// The outbox has reached its limit of unacknowledged facts.
    case outboxFull
    /// Too many till requests are waiting for a grant.
    case tooManyWaiting
    /// Too many price edits are waiting to be sent.
    case tooManyEdits
    /// The disk that holds this directory is full.
    case diskFull(String)
    /// The disk is full, and the ledger may have booked this return, so the till must repeat its request.
    case returnUndecided
}
