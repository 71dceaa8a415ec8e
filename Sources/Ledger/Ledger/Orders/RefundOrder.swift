import Bytes

/// Records that money went back to the customer of an order without a return of goods.
///
/// What exceeds the amount owed is goodwill, which lowers the order's total.
public struct RefundOrder: Equatable, Sendable {
    public var reservation: ReservationID
    /// The refund's identifier in the system that paid the money, by which it is booked only once.
    public var refundID: Reference
    /// The amount that was paid back, or nil for all that is owed.
    public var amount: Money?
    /// The reason code for the journal.
    public var reason: Reference?

    public init(
        reservation: ReservationID,
        refundID: Reference,
        amount: Money? = nil,
        reason: Reference? = nil
    ) {
        self.reservation = reservation
        self.refundID = refundID
        self.amount = amount
        self.reason = reason
    }
}

extension RefundOrder: LedgerCommand {
    static var journalKind: JournalRow.Kind { .refundOrder }
    static var scope: CommandScope { .batchable }
    package var command: Command { .refundOrder(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: refundID) }

    func validate(_ validation: inout Validation) {
        if let amount { validation.check(paid: amount, "amount") }
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.amount), .init(2, \.reason)]

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(identifier: refundID)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(reservation: try cursor.identifier(bytes), refundID: try cursor.identifier(bytes))
    }
}

extension LedgerRules {
    static func refundOrder<State: LedgerRows>(
        _ command: RefundOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let previous = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        let earlier = previous.refunds.last { $0.id == command.refundID }
        let isFree = earlier?.payment == nil && previous.hasTakenBack(.refund, command.refundID)
        guard earlier == nil || isFree else {
            return .refused(.returnExists(command.refundID))
        }
        guard previous.state != .held else { return .refused(.reservationNotConfirmed(id)) }
        let owed = previous.balance.filter { $0.owed > 0 }.map {
            Money(amount: $0.owed, currency: $0.currency)
        }
        let amounts = command.amount.map { [$0] } ?? owed
        guard !amounts.isEmpty else {
            return .refused(.malformed("amount", "is required, because nothing is owed"))
        }
        var order = previous
        order.version += 1
        if let refusal = order.payBack(amounts, as: command.refundID) { return .refused(refusal) }
        return store(order, previous: previous, origin, &state, &changes)
    }
}

extension Reservation {
    /// Records one refund with an amount in each of its currencies; the order must already have its new version.
    ///
    /// The money for a cancellation that waits for a store is no goodwill, because it is about to be owed.
    mutating func payBack(_ amounts: [Money], as id: Reference) -> Refusal? {
        guard refunds.count < LedgerLimits.linesMax else {
            return .malformed("reservation_id", "has too many refunds for another")
        }
        for amount in amounts {
            if let refusal = allowRefund(of: amount) { return refusal }
            let payment = Payment(
                receipt: id,
                currency: amount.currency,
                tenders: [Payment.Part(label: Payment.external, amount: amount.amount)]
            )
            refunds.append(Refund(id: id, payment: payment, version: version))
        }
        return nil
    }

    /// Checks an amount that is about to be refunded, and lowers the total by the part of it that isn't owed.
    mutating func allowRefund(of amount: Money) -> Refusal? {
        let currency = amount.currency
        let nothing = Money(amount: 0, currency: currency)
        if let left = basket.refundable(in: currency) ?? (isPaid ? nil : nothing),
            amount.amount > left.amount
        {
            return .exceedsPayment(remaining: left)
        }
        if knowsWhatWasPaid {
            let goodwill = Int128(amount.amount) - accounts(for: expectedUnits)[currency].owed
            lowerTotal(by: goodwill, in: currency, as: .goodwill)
        }
        return nil
    }
}
