package import Ledger

/// Receipts by their short numbers: shop, day, counter.
extension AgentCore {
    private var shopPrefix: String { "\(head.location.text.prefix(32))-" }

    /// A database that took another's place counts from 1 again, so its numbers say which one it is.
    private mutating func nextReceiptNumber(of day: String) throws(Rows.Failure) -> String {
        let counter = try number(AgentKey(.receipt, day)) + 1
        return "\(shopPrefix)\(day)-\(counter)" + (head.firstEpoch > 1 ? ".\(head.firstEpoch)" : "")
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

    private mutating func receipt(at sequence: Int64) throws(Rows.Failure) -> TillReceipt? {
        sequence > 0 ? try staged.fact(UInt64(sequence))?.receipt : nil
    }

    /// What the receipts of a day, YYMMDD, add up to.
    package mutating func takings(of day: String) throws(Rows.Failure) -> Takings {
        try flush()
        let prefix = "\(shopPrefix)\(day)-"
        var (takings, name) = (Takings(), prefix)
        while true {
            let page = try staged.records(.receipt, after: name, limit: 200).prefix {
                $0.name.hasPrefix(prefix)
            }
            guard let last = page.last else { return takings }
            for case .number(let sequence) in page.map(\.record) {
                if let receipt = try receipt(at: sequence) { takings.add(receipt) }
            }
            name = last.name
        }
    }
}

extension OutboxRow {
    fileprivate var receipt: TillReceipt? {
        if case .done(let receipt)? = till?.answer { receipt } else { nil }
    }
}
