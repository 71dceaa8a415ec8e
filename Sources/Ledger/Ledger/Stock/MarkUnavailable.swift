/// Marks on-hand units as unsellable, for example when damaged, or reverses that: `unavailable += Δ`.
public struct MarkUnavailable: Equatable, Sendable {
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

extension MarkUnavailable: FactCommand {
    static var journalKind: JournalRow.Kind { .markUnavailable }
    static var scope: CommandScope { .batchable }
    package var command: Command { .markUnavailable(self) }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: document) }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(0, damaged: 1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand == 0 && move.unavailable != 0
    }

    func validate(_ validation: inout Validation) { validation.check(adjustments: lines) }
}
