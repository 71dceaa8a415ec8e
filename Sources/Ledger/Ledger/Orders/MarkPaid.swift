/// Records that an order has been paid, which moves no stock.
///
/// An order can be marked once, while it is promised or after its goods were handed over.
public struct MarkPaid: Equatable, Sendable {
    public var reservation: ReservationID
    /// The payment's identifier in the system that took the money.
    public var payment: Reference
    public init(reservation: ReservationID, payment: Reference) {
        self.reservation = reservation
        self.payment = payment
    }
}

extension MarkPaid: LedgerCommand {
    static var journalKind: JournalRow.Kind { .markPaid }
    static var scope: CommandScope { .batchable }
    package var command: Command { .markPaid(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(document: payment) }

    func validate(_ validation: inout Validation) {}
}

extension LedgerRules {
    static func markPaid<State: LedgerRows>(
        _ command: MarkPaid,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let order = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        // Even a repeat of the same reference is refused, so that the journal has one accepted row per payment.
        if let earlier = order.payment { return .refused(.alreadyPaid(id, earlier.reference)) }
        switch order.state {
        case .confirmed, .fulfilled: break
        case .requested where order.isPromised: break
        case .held, .requested: return .refused(.reservationNotConfirmed(id))
        case .expired: return .refused(.reservationExpired(id))
        case .released: return .refused(.reservationClosed(id, order.state))
        }
        var paid = order
        paid.payment = OrderPayment(reference: command.payment, time: state.header.logTime)
        paid.version += 1
        return store(paid, previous: order, origin, &state, &changes)
    }
}
