/// Records a delivery of goods: `on_hand += q` for each line.
public struct Receive: Equatable, Sendable {
    public var lines: [StockLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    /// Confirms that the quantities are intended, even if they exceed ``Location/quantityBound``.
    public var really: Bool
    /// The total cost of each line, or an empty list if no line has one.
    public var costs: [Money?] = []

    public init(lines: [StockLine], document: Reference? = nil, really: Bool = false) {
        self.really = really
        self.lines = lines
        self.document = document
    }

    public init(
        lines: [StockLine],
        document: Reference? = nil,
        really: Bool = false,
        costs: [Money?]
    ) {
        self.init(lines: lines, document: document, really: really)
        if costs.contains(where: { $0 != nil }) { self.costs = costs }
    }
}

extension Receive: FactCommand {
    static var journalKind: JournalRow.Kind { .receive }
    static var scope: CommandScope { .batchable }
    package var command: Command { .receive(self) }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document) }
    var obeysQuantityBound: Bool { !really }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand > 0 && move.unavailable == 0
    }

    func keeping(_ indices: [Int]) -> Command {
        let kept = costs.isEmpty ? [] : indices.map { costs[$0] }
        return Receive(
            lines: indices.map { lines[$0] },
            document: document,
            really: really,
            costs: kept
        ).command
    }

    func validate(_ validation: inout Validation) {
        validation.check(some: lines)
        guard !costs.isEmpty else { return }
        validation.require(
            costs.count == lines.count,
            "costs",
            "must be given for each line, or for none"
        )
        validation.check(costs: costs)
    }
}
