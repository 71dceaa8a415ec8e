/// Makes reserved stock available again: `reserved −= k`.
public struct Release: Equatable, Sendable {
    public var reservation: ReservationID
    /// The units to release; an empty list means all open units.
    public var lines: [StockLine]
    /// The reason code for the journal.
    public var reason: Reference?
    /// Whether the command is refused unless the order is overdue, so that it can't cancel an order that was just paid.
    public var ifOverdue: Bool
    public init(
        reservation: ReservationID,
        lines: [StockLine] = [],
        reason: Reference? = nil,
        ifOverdue: Bool = false
    ) {
        self.reservation = reservation
        self.lines = lines
        self.reason = reason
        self.ifOverdue = ifOverdue
    }
}

extension Release: LedgerCommand {
    static var journalKind: JournalRow.Kind { .release }
    static var scope: CommandScope { .batchable }
    package var command: Command { .release(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: reason ?? (ifOverdue ? .unpaid : nil)) }

    static func allows(_ move: Movement) -> Bool {
        move.isOfPromises && move.onHand == 0 && move.promised < 0
    }

    func validate(_ validation: inout Validation) {
        validation.check(any: lines)
        validation.require(
            !ifOverdue || lines.isEmpty,
            "lines",
            "must be empty, because an overdue order is cancelled as a whole"
        )
    }
}
