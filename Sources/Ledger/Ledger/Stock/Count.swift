/// Records a stock-take: `on_hand += counted − book`, which preserves the sales made since counting began.
public struct Count: Equatable, Sendable {
    /// The counted quantities, with at most one line per SKU and location.
    public var lines: [CountLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    /// Confirms that the quantities are intended, even if they exceed ``Location/quantityBound``.
    public var really: Bool
    /// The items whose missing units stay unavailable, because the next fact reports how many units are damaged.
    public var keepsUnavailable: [SKU] = []
    public init(lines: [CountLine], document: Reference? = nil, really: Bool = false) {
        self.really = really
        self.lines = lines
        self.document = document
    }
}

/// The result of counting one item at one location.
public struct CountLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The number of units that were found.
    public var counted: Quantity
    /// The on-hand quantity that the system showed when counting began.
    public var book: Quantity
    /// The level's version when counting began; the line is skipped if it has changed, and nil disables that check.
    public var bookVersion: UInt64?
    public init(
        sku: SKU,
        location: LocationID,
        counted: Quantity,
        book: Quantity,
        bookVersion: UInt64? = nil
    ) {
        self.sku = sku
        self.location = location
        self.counted = counted
        self.book = book
        self.bookVersion = bookVersion
    }
}

extension Count: FactCommand {
    static var journalKind: JournalRow.Kind { .count }
    static var scope: CommandScope { .batchable }
    package var command: Command { .count(self) }
    var reach: Set<CommandReach>? { Set(lines.map { .location($0.location) }) }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document) }
    var obeysQuantityBound: Bool { !really }
    var physicalLines: [PhysicalLine] {
        lines.map { PhysicalLine(sku: $0.sku, location: $0.location, change: $0.counted - $0.book) }
    }

    static func allows(_ move: Movement) -> Bool {
        move.reserved == 0 && move.allotted <= 0 && move.incoming == 0 && move.unavailable <= 0
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.keepsUnavailable, default: [])]

    func validate(_ validation: inout Validation) {
        validation.require(!lines.isEmpty, "lines", "must not be empty")
        guard validation.fits(lines) else { return }
        _ = validation.fits(keepsUnavailable, "keeps_unavailable")
        var names: Set<LineName> = []
        for (index, line) in lines.enumerated() {
            validation.require(
                (0...LedgerLimits.bucketMax).contains(line.counted),
                "lines[\(index)].counted",
                "must be 0 to \(LedgerLimits.bucketMax)"
            )
            validation.require(
                line.book.magnitude <= LedgerLimits.bucketMax.magnitude,
                "lines[\(index)].book",
                "must be at most \(LedgerLimits.bucketMax) up or down"
            )
            // Two counts of the same level would each subtract the whole book quantity, so duplicates are invalid.
            let isNew = names.insert(LineName(sku: line.sku, location: line.location)).inserted
            validation.require(isNew, "lines[\(index)]", "must not be repeated")
        }
    }
}
