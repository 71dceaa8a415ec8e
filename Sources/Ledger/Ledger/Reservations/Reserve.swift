/// Takes a hold atomically: either every line is reserved, or none is.
public struct Reserve: Equatable, Sendable {
    public var reservation: ReservationID
    public var owner: Owner
    public var lines: [StockLine]
    /// The hold's lifetime, counted from the current log time.
    public var ttl: Milliseconds
    /// An earlier hold to release in the same step, so that the owner's old hold doesn't block the new one.
    public var replaces: ReservationID?
    /// Lines without a location; the ledger chooses among the ACTIVE locations that sell online, by priority.
    public var unplaced: [ItemLine]
    /// The strategy for choosing the locations of the `unplaced` lines.
    public var placement: Placement
    /// Whether the digital channel's limits also apply to `lines`, as they always do to `unplaced`.
    ///
    /// Safety stock is then excluded, and a location that doesn't sell online counts as having no stock.
    public var online: Bool
    /// Whether units that only an offline store can promise are accepted as waiting units, which are no promise.
    ///
    /// The limits of ``online`` then apply. Confirming such a hold makes a request.
    public var mayRequest = false
    public init(
        reservation: ReservationID,
        owner: Owner,
        lines: [StockLine],
        ttl: Milliseconds,
        replaces: ReservationID? = nil,
        unplaced: [ItemLine] = [],
        placement: Placement = .whole,
        online: Bool = false,
        mayRequest: Bool = false
    ) {
        self.reservation = reservation
        self.owner = owner
        self.lines = lines
        self.ttl = ttl
        self.replaces = replaces
        self.unplaced = unplaced
        self.placement = placement
        self.online = online
        self.mayRequest = mayRequest
    }
}

/// The strategy by which the ledger chooses locations for order lines that name none.
public enum Placement: UInt8, Sendable {
    /// Takes all lines from a single location.
    case whole = 1
    /// Takes the lines from as few locations as possible.
    case split = 2
}

extension Reserve: LedgerCommand {
    static var journalKind: JournalRow.Kind { .reserve }
    static var scope: CommandScope { .batchable }
    package var command: Command { .reserve(self) }
    var reach: Set<CommandReach>? {
        guard unplaced.isEmpty else { return nil }
        var reach = lines.locations
        if let replaces { reach.insert(.reservation(replaces)) }
        return reach
    }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: replaces.map(Reference.init(to:))) }

    static func allows(_ move: Movement) -> Bool {
        // The change may be negative, because a replaced hold can release more than the new hold takes.
        move.isOfPromises && move.onHand == 0 && move.promised != 0
    }

    func validate(_ validation: inout Validation) {
        validation.require(!lines.isEmpty || !unplaced.isEmpty, "lines", "must not be empty")
        validation.check(any: lines)
        validation.check(
            items: unplaced,
            "unplaced",
            max: min(
                LedgerLimits.placementLinesMax,
                max(0, LedgerLimits.linesMax - lines.count)
            )
        )
        validation.check(ttl: ttl)
        validation.require(
            !mayRequest || owner.kind != .store,
            "may_request",
            "must not be set for a store's own reservation"
        )
    }

    static let numbered: [NumberedField<Self>] = [.init(1, flag: \.mayRequest)]
}
