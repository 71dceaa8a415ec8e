/// Ships a transfer's goods: `on_hand −= k` at the source, and `incoming += k` at the destination.
public struct ShipTransfer: Equatable, Sendable {
    public var transfer: TransferID
    /// The units to ship; an empty list means all units that have not been shipped yet.
    public var lines: [ItemLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    public init(transfer: TransferID, lines: [ItemLine] = [], document: Reference? = nil) {
        self.transfer = transfer
        self.lines = lines
        self.document = document
    }
}

extension ShipTransfer: FactCommand {
    static var journalKind: JournalRow.Kind { .shipTransfer }
    static var scope: CommandScope { .batchable }
    package var command: Command { .shipTransfer(self) }
    var reach: Set<CommandReach>? { [.origin(transfer)] }
    var namedDocuments: [Document.Name] { [.transfer(transfer)] }
    var journalNote: JournalNote { JournalNote(document: document) }
    var physicalLines: [PhysicalLine] {
        lines.map { PhysicalLine(sku: $0.sku, location: nil, change: -$0.quantity) }
    }

    static func allows(_ move: Movement) -> Bool {
        move.promised == 0 && move.unavailable == 0 && move.onHand <= 0 && move.incoming >= 0
    }

    func validate(_ validation: inout Validation) { validation.check(items: lines, "lines") }
}
