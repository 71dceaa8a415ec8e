package import Ledger

/// Short receipt numbers, which consist of the store, the day and a counter.
extension AgentCore {
    private var shopPrefix: String { "\(head.location.text.prefix(32))-" }

    func receiptPrefix(of day: String) -> String { "\(shopPrefix)\(day)-" }

    /// Returns the day's next receipt number.
    ///
    /// A replacement database counts from 1 again, so its numbers end in its first epoch to stay unique.
    private mutating func nextReceiptNumber(of day: String) throws(Rows.Failure) -> String {
        let counter = try number(AgentKey(.receipt, day)) + 1
        return "\(receiptPrefix(of: day))\(counter)"
            + (head.firstEpoch > 1 ? ".\(head.firstEpoch)" : "")
    }

    /// Returns the till's payment with the day's next receipt number filled in.
    mutating func numbered(_ payment: Payment?) throws(Rows.Failure) -> Payment? {
        guard var payment else { return nil }
        payment.receipt = Reference(unchecked: try nextReceiptNumber(of: payment.receipt.text))
        return payment
    }

    /// Assigns the day's next receipt number to the fact that is being recorded.
    mutating func takeReceiptNumber(of day: String) throws(Rows.Failure) {
        let name = try nextReceiptNumber(of: day)
        let counter = try number(AgentKey(.receipt, day))
        staged.set(.number(Int64(head.sequence + 1)), AgentKey(.receipt, name))
        staged.set(.number(counter + 1), AgentKey(.receipt, day))
    }

    /// Finds a receipt by sale id or by receipt number, with or without the store prefix.
    ///
    /// Returns nil if the receipt is another store's or too old.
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
