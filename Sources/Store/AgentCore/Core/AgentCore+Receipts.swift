package import Ledger

/// Short receipt numbers, which consist of the store, the day and a counter.
extension AgentCore {
    func receiptPrefix(of day: String) -> String { "\(head.location.receiptPrefix)\(day)-" }

    /// A replacement database counts from 1 again, so its numbers end in its first epoch to stay unique.
    private func receiptNumber(_ counter: Int64, of day: String) -> String {
        "\(receiptPrefix(of: day))\(counter)" + (head.firstEpoch > 1 ? ".\(head.firstEpoch)" : "")
    }

    /// Returns the receipts with the next `limit` counters of a day (YYMMDD) below `before`, newest first.
    package mutating func receipts(
        of day: String,
        before: Int64?,
        limit: Int
    ) throws(Rows.Failure) -> ReceiptPage {
        let newest = min(try number(AgentKey(.receipt, day)), (before ?? .max) - 1)
        let oldest = max(1, newest - Int64(limit) + 1)
        var page = ReceiptPage(receipts: [], next: oldest > 1 ? oldest : nil)
        for counter in stride(from: newest, through: oldest, by: -1) {
            let sequence = try number(AgentKey(.receipt, receiptNumber(counter, of: day)))
            if let receipt = try receipt(at: sequence) { page.receipts.append(receipt) }
        }
        return page
    }

    /// Returns the till's payment with the day's next receipt number filled in.
    mutating func numbered(_ payment: Payment?) throws(Rows.Failure) -> Payment? {
        guard var payment else { return nil }
        let day = payment.receipt.text
        let counter = try number(AgentKey(.receipt, day)) + 1
        payment.receipt = Reference(unchecked: receiptNumber(counter, of: day))
        return payment
    }

    /// Uses up the day's next receipt number.
    mutating func takeReceiptNumber(of day: String) throws(Rows.Failure) {
        staged.set(.number(try number(AgentKey(.receipt, day)) + 1), AgentKey(.receipt, day))
    }

    /// Frees the number of a refused return, unless a later number is in use.
    mutating func giveBack(receiptNumber name: Reference) throws(Rows.Failure) {
        let parts = name.text.dropFirst(head.location.receiptPrefix.count).split {
            $0 == "-" || $0 == "."
        }
        guard parts.count >= 2, let counter = Int64(parts[1]) else { return }
        let key = AgentKey(.receipt, String(parts[0]))
        if try number(key) == counter { staged.set(.number(counter - 1), key) }
    }

    /// Finds a receipt by sale id or by receipt number, with or without the store prefix.
    ///
    /// Returns nil if the receipt is another store's or too old.
    package mutating func receipt(named name: SaleID) throws(Rows.Failure) -> TillReceipt? {
        if let row = try staged.fact(selling: name) { return row.till?.receipt }
        let whole =
            name.text.hasPrefix(head.location.receiptPrefix)
            ? name.text : head.location.receiptPrefix + name.text
        return try receipt(at: number(AgentKey(.receipt, whole)))
    }

    /// Returns the receipt of a fact, or that of a checked return if `sequence` is negative.
    mutating func receipt(at sequence: Int64) throws(Rows.Failure) -> TillReceipt? {
        guard sequence > 0 else { return try checkedReturn(-sequence)?.till?.receipt }
        return try staged.fact(UInt64(sequence))?.till?.receipt
    }
}
