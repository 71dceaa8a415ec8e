/// Hands over reserved goods: `reserved −= k, on_hand −= k`.
public struct Fulfill: Equatable, Sendable {
    public var reservation: ReservationID
    /// The units to hand over; an empty list means all open units.
    public var lines: [StockLine]
    /// Whether the units that stay open are released in the same step; a fact releases only those at its own store.
    public var releasesRest: Bool
    public init(reservation: ReservationID, lines: [StockLine] = [], releasesRest: Bool = false) {
        self.reservation = reservation
        self.lines = lines
        self.releasesRest = releasesRest
    }
}

extension Fulfill: FactCommand {
    static var journalKind: JournalRow.Kind { .fulfill }
    static var scope: CommandScope { .batchable }
    package var command: Command { .fulfill(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote() }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(-1) } }

    static func allows(_ move: Movement) -> Bool {
        // With `releasesRest`, more units stop being promised than leave the shelf, and with a weighed line fewer may.
        // Units that a till hands over after their cancellation were no longer promised.
        move.isOfPromises && move.onHand <= 0 && move.promised <= 0 && move.changes
    }

    func validate(_ validation: inout Validation) { validation.check(any: lines) }
}
