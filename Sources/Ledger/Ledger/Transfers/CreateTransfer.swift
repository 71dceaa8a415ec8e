/// Creates a draft transfer between two locations, without moving any stock yet.
public struct CreateTransfer: Equatable, Sendable {
    /// The identifier that the client chose.
    public var transfer: TransferID
    /// The source location.
    public var from: LocationID
    /// The destination location.
    public var to: LocationID
    /// The items and quantities to move.
    public var lines: [ItemLine]
    /// A reference to a related document in another system.
    public var document: Reference?
    public init(
        transfer: TransferID,
        from: LocationID,
        to: LocationID,
        lines: [ItemLine],
        document: Reference? = nil
    ) {
        self.transfer = transfer
        self.from = from
        self.to = to
        self.lines = lines
        self.document = document
    }
}

extension CreateTransfer: LedgerCommand {
    static var journalKind: JournalRow.Kind { .createTransfer }
    static var scope: CommandScope { .batchable }
    package var command: Command { .createTransfer(self) }
    var reach: Set<CommandReach>? { [.location(from)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document) }

    func validate(_ validation: inout Validation) {
        validation.require(from != to, "to", "must differ from the source location")
        validation.require(!lines.isEmpty, "lines", "must not be empty")
        validation.check(items: lines, "lines")
    }
}
