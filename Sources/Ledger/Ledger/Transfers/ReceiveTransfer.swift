/// Records the arrival of a transfer's goods.
///
/// The effect is `incoming −= ok + rejected + lost`, `on_hand += ok + rejected` and `unavailable += rejected`.
public struct ReceiveTransfer: Equatable, Sendable {
    public var transfer: TransferID
    /// The units that arrived or were lost; an empty list means that everything in transit arrived undamaged.
    public var lines: [ArrivalLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    public init(transfer: TransferID, lines: [ArrivalLine] = [], document: Reference? = nil) {
        self.transfer = transfer
        self.lines = lines
        self.document = document
    }
}

/// The numbers of units of one item in transit that arrived intact, arrived damaged or were lost.
public struct ArrivalLine: Equatable, Sendable {
    public var sku: SKU
    /// The number of units that arrived in sellable condition.
    public var ok: Quantity
    /// The number of units that arrived damaged.
    public var rejected: Quantity
    /// The number of units that were lost in transit.
    public var lost: Quantity
    public init(sku: SKU, ok: Quantity, rejected: Quantity = 0, lost: Quantity = 0) {
        self.sku = sku
        self.ok = ok
        self.rejected = rejected
        self.lost = lost
    }
}

extension ReceiveTransfer: FactCommand {
    static var journalKind: JournalRow.Kind { .receiveTransfer }
    static var scope: CommandScope { .batchable }
    package var command: Command { .receiveTransfer(self) }
    var reach: Set<CommandReach>? { [.destination(transfer)] }
    var namedDocuments: [Document.Name] { [.transfer(transfer)] }
    var journalNote: JournalNote {
        JournalNote(
            reason: lines.contains { $0.lost > 0 } ? .lostInTransit : nil,
            document: document
        )
    }
    var physicalLines: [PhysicalLine] {
        lines.map {
            PhysicalLine(
                sku: $0.sku,
                location: nil,
                change: $0.ok + $0.rejected,
                damaged: $0.rejected
            )
        }
    }

    static func allows(_ move: Movement) -> Bool {
        move.promised == 0 && move.incoming < 0 && (0...(-move.incoming)).contains(move.onHand)
            && (0...move.onHand).contains(move.unavailable)
    }

    func validate(_ validation: inout Validation) {
        guard validation.fits(lines) else { return }
        for (index, line) in lines.enumerated() {
            let parts = [("ok", line.ok), ("rejected", line.rejected), ("lost", line.lost)]
            for (name, part) in parts {
                validation.check(count: part, "lines[\(index)].\(name)")
            }
            validation.require(
                parts.contains { $0.1 != 0 },
                "lines[\(index)]",
                "must report at least one unit as ok, rejected or lost"
            )
        }
    }
}
