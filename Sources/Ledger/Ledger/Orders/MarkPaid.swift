/// Records a payment for an order, which moves no stock.
///
/// An order takes payments while money is due, as long as it is promised or its goods were handed over.
public struct MarkPaid: Equatable, Sendable {
    public var reservation: ReservationID
    /// The payment's identifier in the system that took the money.
    public var payment: Reference
    /// The amount that was paid, or nil for all that is due.
    public var amount: Money?

    public init(reservation: ReservationID, payment: Reference, amount: Money? = nil) {
        self.reservation = reservation
        self.payment = payment
        self.amount = amount
    }
}

extension MarkPaid: LedgerCommand {
    static var journalKind: JournalRow.Kind { .markPaid }
    static var scope: CommandScope { .batchable }
    package var command: Command { .markPaid(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(document: payment) }

    func validate(_ validation: inout Validation) {
        if let amount { validation.check(paid: amount, "amount") }
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.amount)]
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
        guard !order.payments.contains(where: { $0.reference == command.payment }) else {
            return .refused(.alreadyPaid(id, command.payment))
        }
        if let earlier = order.payment, order.amountDue.isEmpty {
            return .refused(.alreadyPaid(id, earlier.reference))
        }
        switch order.state {
        case .confirmed, .fulfilled: break
        case .requested where order.isPromised: break
        case .held, .requested: return .refused(.reservationNotConfirmed(id))
        case .expired: return .refused(.reservationExpired(id))
        case .released: return .refused(.reservationClosed(id, order.state))
        }
        var paid = order
        paid.version += 1
        let now = state.header.logTime
        if origin.featureVersion < .fourthRelease
            || command.amount == nil && order.unpricedItem != nil
        {
            paid.payment = OrderPayment(reference: command.payment, time: now)
        } else if let refusal = refusal(of: command, for: order) {
            return .refused(refusal)
        } else {
            let all = order.amountDue
            let due = all.filter { $0.amount > 0 }
            let amounts = command.amount.map { [$0] } ?? (due.isEmpty ? Array(all.prefix(1)) : due)
            paid.pay(amounts, as: command.payment, at: now)
        }
        return store(paid, previous: order, origin, &state, &changes)
    }

    private static func refusal(of command: MarkPaid, for order: Reservation) -> Refusal? {
        // Without every price, nobody can tell whether an amount is all or a part.
        if let sku = order.unpricedItem { return .itemNotPriced(sku) }
        guard order.payments.count < LedgerLimits.linesMax else {
            return .malformed("reservation_id", "has too many payments for another")
        }
        return command.amount.flatMap { order.refusal(of: $0, "amount") }
    }
}

extension Reservation {
    /// Records one payment with an amount in each of its currencies.
    mutating func pay(_ amounts: [Money], as reference: Reference, at time: LogTime) {
        payments += amounts.map { OrderPayment(reference: reference, time: time, amount: $0) }
        if let last = amounts.last { markPaidIfSettled(by: reference, amount: last, at: time) }
    }
}
