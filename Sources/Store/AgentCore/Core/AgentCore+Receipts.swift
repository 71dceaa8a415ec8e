package import Ledger

/// Receipts by their short numbers: shop, day, counter.
extension AgentCore {
    private var shopPrefix: String { "\(head.location.text.prefix(32))-" }

    func receiptPrefix(of day: String) -> String { "\(shopPrefix)\(day)-" }

    /// A database that took another's place counts from 1 again, so its numbers say which one it is.
    private mutating func nextReceiptNumber(of day: String) throws(Rows.Failure) -> String {
        let counter = try number(AgentKey(.receipt, day)) + 1
        return "\(receiptPrefix(of: day))\(counter)"
            + (head.firstEpoch > 1 ? ".\(head.firstEpoch)" : "")
    }

    /// What a till said, with the next number of its day.
    mutating func numbered(_ payment: Payment?) throws(Rows.Failure) -> Payment? {
        guard var payment else { return nil }
        payment.receipt = Reference(unchecked: try nextReceiptNumber(of: payment.receipt.text))
        return payment
    }

    /// Gives that number to the fact that is being booked.
    mutating func takeReceiptNumber(of day: String) throws(Rows.Failure) {
        let name = try nextReceiptNumber(of: day)
        let counter = try number(AgentKey(.receipt, day))
        staged.set(.number(Int64(head.sequence + 1)), AgentKey(.receipt, name))
        staged.set(.number(counter + 1), AgentKey(.receipt, day))
    }

    /// By a sale's name or a receipt's number, with or without the shop; nil: it is another's, or long ago.
    package mutating func receipt(named name: SaleID) throws(Rows.Failure) -> TillReceipt? {
        if let row = try staged.fact(selling: name) { return row.receipt }
        let whole = name.text.hasPrefix(shopPrefix) ? name.text : shopPrefix + name.text
        return try receipt(at: number(AgentKey(.receipt, whole)))
    }

    mutating func receipt(at sequence: Int64) throws(Rows.Failure) -> TillReceipt? {
        sequence > 0 ? try staged.fact(UInt64(sequence))?.receipt : nil
    }
}

extension OutboxRow {
    fileprivate var receipt: TillReceipt? {
        if case .done(let receipt)? = till?.answer { receipt } else { nil }
    }
}
