package import Ledger

/// The result of a till's successful request.
package struct TillReceipt: Equatable, Sendable {
    package struct Line: Equatable, Sendable {
        package var sku: SKU
        package var quantity: Quantity
        /// The unit price at which the item was sold.
        package var price: Money?
        /// The number of units that exceeded the agent's allotment.
        package var overdrawn: Quantity
        /// The store's units on hand after the request.
        package var onHand: Quantity
        /// The line's amount in minor units, if the receipt has a measured item or a scale's price.
        package var total: Int64?
    }

    /// What a receipt records besides its lines and its payment.
    package enum Detail: Equatable, Sendable {
        /// The lines of an order were handed over.
        case handOver(ReservationID, number: Reference?)
        /// The lines were returned, and the payment is a refund.
        case returned(ReturnCheck)
        /// The lines were sold in exchange for the goods on this other receipt.
        indirect case exchange(for: TillReceipt)
    }

    /// The agent's epoch at the time of the request.
    package var epoch: UInt32
    /// The sequence of the fact, or 0 for a price edit, a partial count or a checked return, which create no fact.
    package var sequence: UInt64
    /// The id of the sale, if the request was a sale or an exchange.
    package var sale: SaleID?
    /// The time of the request by the agent's wall clock.
    package var time: LogTime
    /// One line for each item.
    package var lines: [Line]
    package var payment: Payment?
    /// The detail, which the returns and hand-overs of earlier releases lack.
    package var detail: Detail?

    /// The sale or order through which this receipt's goods left the store, or nil if a customer took none.
    package var origin: ReturnGoods.Origin? {
        if case .handOver(let id, number: _)? = detail { return .reservation(id) }
        return sale.map { .sale($0) }
    }
}

/// Some of a day's receipts, newest first.
package struct ReceiptPage: Equatable, Sendable {
    /// The receipts, which lack the numbers of refused returns and of those that the ledger is still deciding.
    package var receipts: [TillReceipt]
    /// The counter below which the next page starts, or nil if this is the last page.
    package var next: Int64?
}

/// Whether the ledger checked a return before the till got its answer.
package enum ReturnCheck: UInt8, Sendable {
    /// The ledger has booked the return against its sale or order.
    case checked = 1
    /// The store is offline, or the ledger did not decide in time.
    case offline = 2
    /// The ledger has no sale or order with this number.
    case notFound = 3
}
