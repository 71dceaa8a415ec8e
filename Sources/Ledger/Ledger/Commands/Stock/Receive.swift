import Bytes

/// Records a delivery of goods: `on_hand += q` for each line.
public struct Receive: Equatable, Sendable {
    public var lines: [StockLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    /// Confirms that the quantities are intended, even if they exceed ``Location/quantityBound``.
    public var really: Bool
    public init(lines: [StockLine], document: Reference? = nil, really: Bool = false) {
        self.really = really
        self.lines = lines
        self.document = document
    }
}

extension Receive: FactCommand {
    static var journalKind: JournalRow.Kind { .receive }
    static var scope: CommandScope { .batchable }
    package var command: Command { .receive(self) }
    var featureVersion: FeatureVersion { really ? .shops : lines.featureVersion }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document) }
    var hasOptions: Bool { really }
    var obeysQuantityBound: Bool { !really }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(1) } }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand > 0 && move.unavailable == 0
    }

    func validate(_ validation: inout Validation) { validation.check(some: lines) }

    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        document = try cursor.identifierIfAny(bytes)
        really = options
    }
}
