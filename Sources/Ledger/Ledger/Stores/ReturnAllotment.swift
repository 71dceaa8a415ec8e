/// Returns unused units of a store's allotment to the cluster.
public struct ReturnAllotment: Equatable, Sendable {
    /// The returned units, with at most one line per item.
    public var lines: [StockLine]
    public init(lines: [StockLine]) { self.lines = lines }
}

extension ReturnAllotment: FactCommand {
    static var journalKind: JournalRow.Kind { .returnAllotment }
    static var scope: CommandScope { .alone }
    package var command: Command { .returnAllotment(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(0) } }

    func validate(_ validation: inout Validation) {
        validation.require(false, "command", "must be told by a fact")
    }
}
