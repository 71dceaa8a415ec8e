/// Corrects on-hand stock, with a reason: `on_hand += Δ`, where Δ is positive or negative.
public struct Adjust: Equatable, Sendable {
    public var lines: [StockLine]
    /// The reason code for the journal.
    public var reason: Reference?
    /// A reference to a related document in another system.
    public var document: Reference?
    /// Confirms that the quantities are intended, even if they exceed ``Location/quantityBound``.
    public var really: Bool
    public init(
        lines: [StockLine],
        reason: Reference?,
        document: Reference? = nil,
        really: Bool = false
    ) {
        self.really = really
        self.lines = lines
        self.reason = reason
        self.document = document
    }
}

extension Adjust: FactCommand {
    static var journalKind: JournalRow.Kind { .adjust }
    static var scope: CommandScope { .batchable }
    package var command: Command { .adjust(self) }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: document) }
    var obeysQuantityBound: Bool { !really }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand != 0 && move.unavailable == 0
    }

    func validate(_ validation: inout Validation) { validation.check(adjustments: lines) }
}
