/// Erases the recipients of orders, and leaves the orders and their stock history unchanged.
///
/// The command names no person, because the log and the journal retain it. It is never refused for an unknown order,
/// because a retired order's recipient may still be stored.
public struct EraseRecipients: Equatable, Sendable {
    public var orders: [ReservationID]
    /// The reason code for the journal.
    public var reason: Reference?

    public init(orders: [ReservationID], reason: Reference? = nil) {
        self.orders = orders
        self.reason = reason
    }
}

extension EraseRecipients: LedgerCommand {
    static var journalKind: JournalRow.Kind { .eraseRecipients }
    static var scope: CommandScope { .alone }

    package var command: Command { .eraseRecipients(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: reason) }

    func validate(_ validation: inout Validation) {
        validation.require(
            (1...LedgerLimits.linesMax).contains(orders.count),
            "orders",
            "must be 1 to \(LedgerLimits.linesMax)"
        )
    }
}

extension StoreRecordKey {
    package static let lastErasure = Self(kind: .lastErasure, place: 0, sequence: 0, line: 0)
}

extension LedgerRows {
    /// Returns the position of the newest erasure, up to which the log must be compacted, or nil if there was none.
    package mutating func lastErasure() throws(Failure) -> Position? {
        guard case .lastErasure(let position)? = try storeRecord(.lastErasure) else { return nil }
        return position
    }
}

extension LedgerRules {
    static func erase<State: LedgerRows>(
        _ command: EraseRecipients,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        // The state requires a record to be read before it is changed.
        _ = try state.lastErasure()
        state.setStoreRecord(.lastErasure(state.header.position), key: .lastErasure)
        for order in command.orders {
            state.eraseRecipient(of: order)
            changes.recipients.append(RecipientChange(order: order, recipient: nil))
        }
        return .erased(command.orders)
    }
}
