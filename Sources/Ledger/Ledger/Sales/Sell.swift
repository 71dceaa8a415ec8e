/// Records a sale by a till that is online: either every line is sold, or none is.
public struct Sell: Equatable, Sendable {
    public var lines: [StockLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    /// The id by which returns refer to the sale.
    ///
    /// The default is the request id, followed in a batch by `#` and the command's index.
    public var sale: SaleID?
    public init(lines: [StockLine], document: Reference? = nil, sale: SaleID? = nil) {
        self.lines = lines
        self.document = document
        self.sale = sale
    }
}

extension Sell: FactCommand {
    static var journalKind: JournalRow.Kind { .sell }
    static var scope: CommandScope { .batchable }
    package var command: Command { .sell(self) }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document, sale: sale) }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(-1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand < 0 && move.unavailable == 0
    }

    func validate(_ validation: inout Validation) { validation.check(some: lines) }
}
