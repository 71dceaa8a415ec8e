/// Changes a hold so that it expires `ttl` after the current log time.
public struct Extend: Equatable, Sendable {
    public var reservation: ReservationID
    /// The hold's new lifetime, counted from the current log time.
    public var ttl: Milliseconds
    public init(reservation: ReservationID, ttl: Milliseconds) {
        self.reservation = reservation
        self.ttl = ttl
    }
}

extension Extend: LedgerCommand {
    static var journalKind: JournalRow.Kind { .extend }
    static var scope: CommandScope { .batchable }
    package var command: Command { .extend(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) { validation.check(ttl: ttl) }
}
