/// The settings that limit how long unpaid orders and recipients are retained.
public struct OrderPolicy: Equatable, Sendable {
    /// The minutes after its confirmation at which an unpaid order is cancelled.
    ///
    /// With 0, only visitors' orders are cancelled, after ``visitorUnpaidMinutes``.
    public var unpaidMinutes: UInt32
    /// The days after an order closes at which its recipient is erased, or 0 for never.
    public var recipientDays: UInt32

    /// The longest time for which an order may stay unpaid before it is cancelled: a year.
    public static let unpaidMinutesMax: UInt32 = 525_600
    /// The time for paying a visitor's order if the policy sets none: three days, so that a pick-up survives a weekend.
    public static let visitorUnpaidMinutes: UInt32 = 4_320
    public static let recipientDaysMax: UInt32 = 36_500

    public init(unpaidMinutes: UInt32 = 0, recipientDays: UInt32 = 0) {
        self.unpaidMinutes = unpaidMinutes
        self.recipientDays = recipientDays
    }

    /// Returns the deadline for paying an order that is confirmed at `time`.
    func payBy(confirmedAt time: LogTime) -> LogTime? {
        unpaidMinutes == 0 ? nil : time.advanced(by: Milliseconds(UInt64(unpaidMinutes) * 60_000))
    }
}

/// Replaces the ``OrderPolicy``; orders that are already confirmed keep their deadline.
public struct SetOrderPolicy: Equatable, Sendable {
    public var unpaidMinutes: UInt32
    public var recipientDays: UInt32

    public init(unpaidMinutes: UInt32, recipientDays: UInt32) {
        self.unpaidMinutes = unpaidMinutes
        self.recipientDays = recipientDays
    }
}

extension SetOrderPolicy: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setOrderPolicy }
    static var scope: CommandScope { .alone }

    package var command: Command { .setOrderPolicy(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) {
        validation.require(
            unpaidMinutes <= OrderPolicy.unpaidMinutesMax,
            "unpaid_minutes",
            "must be 1 to \(OrderPolicy.unpaidMinutesMax), or 0 to keep unpaid orders"
        )
        validation.require(
            recipientDays <= OrderPolicy.recipientDaysMax,
            "recipient_days",
            "must be 1 to \(OrderPolicy.recipientDaysMax), or 0 to keep recipients"
        )
    }
}

extension StoreRecordKey {
    public static let orderPolicy = Self(kind: .orderPolicy, place: 0, sequence: 0, line: 0)
}

extension LedgerRows {
    package mutating func orderPolicy() throws(Failure) -> OrderPolicy {
        guard case .orderPolicy(let found)? = try storeRecord(.orderPolicy) else {
            return OrderPolicy()
        }
        return found
    }
}

extension LedgerRules {
    static func setOrderPolicy<State: LedgerRows>(
        _ command: SetOrderPolicy,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        var policy = try state.orderPolicy()
        policy.unpaidMinutes = command.unpaidMinutes
        policy.recipientDays = command.recipientDays
        state.setStoreRecord(.orderPolicy(policy), key: .orderPolicy)
        return .done
    }
}
