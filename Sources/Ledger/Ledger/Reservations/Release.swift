/// Makes reserved stock available again: `reserved −= k`.
///
/// The cancellation of an order at an offline store waits for that store, whose till may be handing it over.
public struct Release: Equatable, Sendable {
    public var reservation: ReservationID
    /// The units to release; an empty list means all outstanding units.
    public var lines: [StockLine]
    /// The reason code for the journal.
    public var reason: Reference?
    /// Whether the command is refused unless the order is overdue, so that it can't cancel an order that was just paid.
    public var ifOverdue: Bool
    /// Whether the cancellation also waits for a store that counts as connected, which may have just lost its link.
    ///
    /// A cancellation by a customer or for lack of payment always does.
    public var waitsForStore = false
    /// Whether the cancellation waits for no store, at the risk that a till hands the goods over all the same.
    public var force = false
    public init(
        reservation: ReservationID,
        lines: [StockLine] = [],
        reason: Reference? = nil,
        ifOverdue: Bool = false,
        waitsForStore: Bool = false,
        force: Bool = false
    ) {
        self.reservation = reservation
        self.lines = lines
        self.reason = reason
        self.ifOverdue = ifOverdue
        self.waitsForStore = waitsForStore
        self.force = force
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
        validation.require(
            !force || !waitsForStore,
            "force",
            "must not be set with waits_for_store"
        )
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, flag: \.waitsForStore), .init(2, flag: \.force),
    ]
}

extension LedgerRules {
    static func release<State: LedgerRows>(
        _ command: Release,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let previous: Reservation
        let units: [StockLine]
        switch try outstandingUnits(command.lines, of: command.reservation, &state, &changes) {
        case .refused(let refusal): return .refused(refusal)
        case .taken(let order, let quantities):
            previous = order
            units = zip(order.lines, quantities).map { $0.units($1) }.filter { $0.quantity > 0 }
        }
        let now = state.header.logTime
        guard !command.ifOverdue || previous.isOverdue(at: now) && previous.wait == nil else {
            return .refused(.notOverdue(previous.id))
        }
        var order = previous
        if let refusal = try cancel(units, of: &order, for: command, origin, &state) {
            return .refused(refusal)
        }
        if let refusal = try rebook(order, since: previous, &state, &pending) {
            return .refused(refusal)
        }
        return try finish(order, previous: previous, origin, &state, &changes)
    }

    /// Cancels units of an order, or makes that wait for the stores whose tills may be handing them over.
    static func cancel<State: LedgerRows>(
        _ units: [StockLine],
        of order: inout Reservation,
        for command: Release,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        // The wait is the only record that the goods have travelled, so it must be booked first.
        if order.wait?.bringsGoods == true { return .orderWaiting(order.id) }
        let stores =
            command.force || origin.featureVersion < .fourthRelease
            ? [] : try storesToAsk(for: units, of: order, &state)
        let asksAll = command.waitsForStore || command.ifOverdue || command.reason == .cart
        if stores.contains(where: { asksAll || !$0.link.isConnected }) {
            guard order.wait == nil || command.lines.isEmpty else {
                return .orderWaiting(order.id)
            }
            var wait = OrderWait(
                kind: .cancellation,
                stores: stores.map { $0.location },
                since: state.header.position
            )
            (wait.lines, wait.ifOverdue) = (units, command.ifOverdue)
            wait.reason = command.journalNote.reason
            order.note(.waiting)
            order.routing?.wait = wait
        } else {
            order.cancel(units)
            if command.ifOverdue { order.terms?.isExpired = true }
            if order.routing != nil, order.locations.isEmpty { order.note(.cancelled) }
            order.trimWait(at: state.header.logTime)
        }
        return nil
    }
}
