/// What another shop last said about one of its orders.
///
/// The order's own lines may differ, because staff move, weigh and cancel units. So a revision changes only the items
/// whose quantity differs from the one here.
public struct OrderBooking: Equatable, Sendable {
    /// The shop's revision of the order, or 0 if it gave none.
    public var revision: UInt64
    /// The units that the shop stated, or an empty list if it has cancelled the order.
    public var lines: [StockLine]
    /// The units that this revision added, and that stock didn't cover.
    public var uncovered: [StockLine]

    public init(revision: UInt64, lines: [StockLine], uncovered: [StockLine] = []) {
        self.revision = revision
        self.lines = lines
        self.uncovered = uncovered
    }
}

extension OrderBooking: NumberedRecord {
    init() { self.init(revision: 0, lines: []) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.revision, default: 0), .init(2, \.lines, default: []),
        .init(3, \.uncovered, default: []),
    ]
}

/// Money that another shop has paid back for one of its orders.
public struct ShopRefund: Equatable, Sendable {
    /// The refund's identifier in that shop, by which it is booked only once.
    public var id: Reference
    public var amount: Money

    public init(id: Reference, amount: Money) {
        self.id = id
        self.amount = amount
    }
}

extension ShopRefund: FieldValue {
    func write(field bytes: inout [UInt8]) {
        id.write(field: &bytes)
        amount.write(field: &bytes)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(id: try cursor.identifier(bytes), amount: try cursor.money(bytes))
    }
}
