/// Permanently removes unavailable units from stock: `unavailable −= q, on_hand −= q`.
public struct WriteOff: Equatable, Sendable {
    public var lines: [StockLine]
    /// The reason code for the journal.
    public var reason: Reference?
    /// A reference to a related document in another system.
    public var document: Reference?
    public init(lines: [StockLine], reason: Reference?, document: Reference? = nil) {
        self.lines = lines
        self.reason = reason
        self.document = document
    }
}

extension WriteOff: FactCommand {
    static var journalKind: JournalRow.Kind { .writeOff }
    static var scope: CommandScope { .batchable }
    package var command: Command { .writeOff(self) }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: document) }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(-1, damaged: -1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand < 0 && move.unavailable == move.onHand
    }

    func validate(_ validation: inout Validation) { validation.check(some: lines) }
}
