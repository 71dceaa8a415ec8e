import Bytes

/// Settles what is due or owed on an order without money, by changing its total.
public struct WaiveBalance: Equatable, Sendable {
    public var reservation: ReservationID
    /// The reason code for the journal.
    public var reason: Reference?

    public init(reservation: ReservationID, reason: Reference? = nil) {
        self.reservation = reservation
        self.reason = reason
    }
}

extension WaiveBalance: LedgerCommand {
    static var journalKind: JournalRow.Kind { .waiveBalance }
    static var scope: CommandScope { .batchable }
    package var command: Command { .waiveBalance(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: reason) }

    func validate(_ validation: inout Validation) {}

    static let numbered: [NumberedField<Self>] = [.init(1, \.reason)]

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: reservation) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(reservation: try cursor.identifier(bytes))
    }
}

extension LedgerRules {
    static func waiveBalance<State: LedgerRows>(
        _ command: WaiveBalance,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let previous = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        guard previous.state != .held else { return .refused(.reservationNotConfirmed(id)) }
        let open = previous.balance.filter { $0.due > 0 || $0.owed > 0 }
        guard let first = open.first else {
            return .refused(.malformed("reservation_id", "has nothing due or owed to waive"))
        }
        var order = previous
        order.version += 1
        for balance in open {
            let currency = balance.currency
            order.adjust(by: Int128(balance.owed), in: currency, as: .waived)
            order.lowerTotal(by: Int128(balance.due), in: currency, as: .waived)
            // More is due than the total only if an offline till has refunded more than was paid.
            order.adjust(by: -order.accounts[currency].due, in: currency, as: .overpaid)
        }
        if order.latestWaiver != order.version {
            // Only this kind tells a waiver of the shipping alone from goodwill, if it has to be taken back.
            let nothing = Money(amount: 0, currency: first.currency)
            order.adjustments.append(
                OrderAdjustment(kind: .waived, amount: nothing, version: order.version)
            )
        }
        order.markPaidIfSettled(
            by: .waived,
            amount: Money(amount: 0, currency: first.currency),
            at: state.header.logTime
        )
        return store(order, previous: previous, origin, &state, &changes)
    }
}
