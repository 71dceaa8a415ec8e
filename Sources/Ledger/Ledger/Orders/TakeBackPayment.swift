import Bytes

/// Takes back a payment, a refund or a waiver that was recorded by mistake, so that the right one can be recorded.
///
/// No money moves. What a till took or paid back is in its drawer's totals, and can't be taken back.
public struct TakeBackPayment: Equatable, Sendable {
    public enum Entry: Equatable, Sendable {
        /// The payment with this identifier.
        case payment(Reference)
        /// The money of the refund with this identifier; any goods that came back with it stay returned.
        case refund(Reference)
        /// The order's latest waiver.
        case waiver
    }

    public var reservation: ReservationID
    public var entry: Entry
    /// The reason code for the journal.
    public var reason: Reference?

    public init(reservation: ReservationID, entry: Entry, reason: Reference? = nil) {
        self.reservation = reservation
        self.entry = entry
        self.reason = reason
    }
}

extension TakeBackPayment.Entry {
    public var kind: TakenBackEntry.Kind {
        switch self {
        case .payment: .payment
        case .refund: .refund
        case .waiver: .waiver
        }
    }

    /// The identifier of the payment or the refund.
    public var reference: Reference? {
        switch self {
        case .payment(let reference), .refund(let reference): reference
        case .waiver: nil
        }
    }
}

extension TakeBackPayment: LedgerCommand {
    static var journalKind: JournalRow.Kind { .takeBackPayment }
    static var scope: CommandScope { .batchable }
    package var command: Command { .takeBackPayment(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: entry.reference) }

    func validate(_ validation: inout Validation) {}

    static let numbered: [NumberedField<Self>] = [.init(1, \.reason)]

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(entry.kind.rawValue)
        if let reference = entry.reference { bytes.append(identifier: reference) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        switch try cursor.enumeration(bytes) as TakenBackEntry.Kind {
        case .payment: entry = .payment(try cursor.identifier(bytes))
        case .refund: entry = .refund(try cursor.identifier(bytes))
        case .waiver: entry = .waiver
        }
    }
}

extension LedgerRules {
    static func takeBackPayment<State: LedgerRows>(
        _ command: TakeBackPayment,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let previous = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        guard previous.takenBack.count < LedgerLimits.linesMax else {
            return .refused(.malformed("reservation_id", "has had too many entries taken back"))
        }
        var order = previous
        order.version += 1
        let refusal =
            switch command.entry {
            case .payment(let reference): order.takeBack(payment: reference)
            case .refund(let reference): order.takeBack(refund: reference)
            case .waiver: order.takeBackWaiver()
            }
        if let refusal { return .refused(refusal) }
        order.settle(since: previous, at: state.header.logTime)
        if previous.isPaid, !order.isPaid { order.allowTimeToPay(from: state.header.logTime) }
        return store(order, previous: previous, origin, &state, &changes)
    }
}
