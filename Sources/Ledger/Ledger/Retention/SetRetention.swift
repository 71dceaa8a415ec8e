/// Sets how many days of history the database retains, starting from the next midnight UTC.
public struct SetRetention: Equatable, Sendable {
    /// The number of days, within ``Retention/days-swift.type.property``, or 0 to retire nothing further.
    public var days: UInt32

    public init(days: UInt32) { self.days = days }
}

extension SetRetention: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setRetention }
    static var scope: CommandScope { .alone }
    package var command: Command { .setRetention(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) {
        let range = Retention.days
        validation.require(
            days == 0 || range.contains(days),
            "days",
            "must be \(range.lowerBound) to \(range.upperBound), or 0 to keep everything"
        )
    }
}
