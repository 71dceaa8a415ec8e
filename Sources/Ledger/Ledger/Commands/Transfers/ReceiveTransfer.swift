import Bytes

/// Goods arrived: `incoming −=` all three, `on_hand += ok + rejected`, `unavailable += rejected`.
public struct ReceiveTransfer: Equatable, Sendable {
    public var transfer: TransferID
    /// Empty: everything in transit arrived, fit to be sold.
    public var lines: [ArrivalLine]
    /// A document elsewhere that it belongs to.
    public var document: Reference?
    public init(transfer: TransferID, lines: [ArrivalLine] = [], document: Reference? = nil) {
        self.transfer = transfer
        self.lines = lines
        self.document = document
    }
}

/// What became of goods in transit.
public struct ArrivalLine: Equatable, Sendable {
    public var sku: SKU
    /// Arrived and fit to be sold.
    public var ok: Quantity
    /// Arrived damaged.
    public var rejected: Quantity
    /// Never to arrive.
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
    var featureVersion: FeatureVersion { lines.featureVersion }
    var reach: Set<CommandReach>? { [.destination(transfer)] }
    var namedDocuments: [Document.Name] { [.transfer(transfer)] }
    var journalNote: JournalNote {
        JournalNote(
            reason: lines.contains { $0.lost > 0 } ? .lostInTransit : nil,
            document: document
        )
    }
    var physicalLines: [PhysicalLine] {
        lines.map { PhysicalLine(sku: $0.sku, location: nil, change: $0.ok + $0.rejected) }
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
                "must say what became of a unit at least"
            )
        }
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: transfer)
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(signed: line.ok)
            bytes.append(signed: line.rejected)
            bytes.append(signed: line.lost)
        }
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        transfer = try cursor.identifier(bytes)
        lines = try cursor.list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            ArrivalLine(
                sku: try cursor.identifier(bytes),
                ok: try cursor.signed(bytes),
                rejected: try cursor.signed(bytes),
                lost: try cursor.signed(bytes)
            )
        }
        document = try cursor.identifierIfAny(bytes)
    }
}
