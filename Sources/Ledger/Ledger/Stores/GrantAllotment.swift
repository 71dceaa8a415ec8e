/// Requests units that a store's agent may sell without contacting the cluster; the ledger may grant fewer.
public struct GrantAllotment: Equatable, Sendable {
    public var location: LocationID
    /// The current epoch of the requesting agent.
    public var epoch: UInt32
    /// The requested units, with at most one line per item.
    public var lines: [ItemLine]
    public init(location: LocationID, epoch: UInt32, lines: [ItemLine]) {
        self.location = location
        self.epoch = epoch
        self.lines = lines
    }
}

extension GrantAllotment: LedgerCommand {
    static var journalKind: JournalRow.Kind { .grantAllotment }
    static var scope: CommandScope { .store }
    package var command: Command { .grantAllotment(self) }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: location)) }

    static func allows(_ move: Movement) -> Bool { move.isOfAllotments && move.allotted > 0 }

    func validate(_ validation: inout Validation) { validation.check(unique: lines) }
}
