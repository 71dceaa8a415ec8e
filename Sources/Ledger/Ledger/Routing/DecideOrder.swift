/// Ends an order's wait without the stores that have not answered.
///
/// A request is served from its backing or declined. A move or a cancellation takes effect, at the risk that a till
/// hands the goods over all the same. The journal has a row of this kind for each store's answer, too.
public struct DecideOrder: Equatable, Sendable {
    public var reservation: ReservationID
    /// Whether the command is refused unless the order is a request whose deadline has passed.
    public var ifOverdue: Bool

    public init(reservation: ReservationID, ifOverdue: Bool = false) {
        self.reservation = reservation
        self.ifOverdue = ifOverdue
    }
}

extension DecideOrder: LedgerCommand {
    static var journalKind: JournalRow.Kind { .decideOrder }
    static var scope: CommandScope { .alone }
    package var command: Command { .decideOrder(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: ifOverdue ? .deadline : .forced) }

    static func allows(_ move: Movement) -> Bool { move.isOfPromises }

    func validate(_ validation: inout Validation) {}

    static let numbered: [NumberedField<Self>] = [.init(1, flag: \.ifOverdue)]

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: reservation) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(reservation: try cursor.identifier(bytes))
    }
}

/// The rules that end an ``OrderWait``.
extension LedgerRules {
    static func decideOrder<State: LedgerRows>(
        _ command: DecideOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let order = try current(command.reservation, &state, &changes) else {
            return .refused(.reservationNotFound(command.reservation))
        }
        let isDue = order.wait?.decideBy.map { $0 <= state.header.logTime } ?? false
        guard !command.ifOverdue || isDue else { return .refused(.notOverdue(order.id)) }
        guard let wait = order.wait else {
            return .refused(
                .malformed("reservation_id", "waits for no store, so there is nothing to decide")
            )
        }
        return try decide(order, for: wait.stores, origin, &state, &pending, &changes)
    }

    /// Decides the orders that a store's agent has reviewed, oldest first, each with a journal row of its own.
    ///
    /// The submission must complete the store's facts. Then the ledger has every sale and hand-over from before the
    /// agent saw these orders wait, and the agent makes none afterwards that could contradict the decision.
    static func decideReviewed<State: LedgerRows>(
        in command: SubmitFacts,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) {
        var reviewed: [(id: ReservationID, since: Position)] = []
        for id in command.reviewedOrders.withoutRepeats {
            guard let wait = try state.reservation(id)?.wait, wait.since <= command.reviewedThrough,
                wait.stores.contains(command.location)
            else { continue }
            reviewed.append((id, wait.since))
        }
        reviewed.sort { ($0.since, $0.id) < ($1.since, $1.id) }
        for (index, (id, _)) in reviewed.enumerated() {
            guard let order = try state.reservation(id) else { continue }
            var pending = PendingLevels()
            let stores = [command.location]
            let outcome = try decide(order, for: stores, origin, &state, &pending, &changes)
            // Only an overflow refuses, and then the order goes on waiting.
            guard !outcome.isRefusal else { continue }
            try pending.write(to: &state, &changes)
            changes.tally.count(.decideOrder, outcome)
            try append(
                kind: .decideOrder,
                cause: origin.part(index).cause(outcome),
                movements: pending.changedMovements,
                reason: pending.reason,
                &state
            )
        }
    }

    private static func decide<State: LedgerRows>(
        _ previous: Reservation,
        for stores: [LocationID],
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard var wait = previous.wait else { preconditionFailure("the order must be waiting") }
        var order = previous
        wait.stores.removeAll { stores.contains($0) }
        switch wait.kind {
        case .request: try decideRequest(&order, at: stores, &state, &pending)
        case _ where !wait.stores.isEmpty: order.routing?.wait = wait
        case .move:
            order.routing?.wait = nil
            if let refusal = try complete(move: wait, of: &order, &state, &pending) {
                return .refused(refusal)
            }
        case .cancellation:
            order.routing?.wait = nil
            if wait.ifOverdue, !order.isOverdue(at: state.header.logTime) {
                order.note(.unchanged)
                break
            }
            order.note(.cancelled)
            order.cancel(wait.lines)
            if wait.ifOverdue { order.terms?.isExpired = true }
            pending.reason = wait.reason
        }
        order.trimWait(at: state.header.logTime)
        if let refusal = try rebook(order, since: previous, &state, &pending) {
            return .refused(refusal)
        }
        return try finish(order, previous: previous, origin, &state, &changes)
    }
}
