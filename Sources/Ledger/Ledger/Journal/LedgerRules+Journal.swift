/// The functions that append rows to the journal.
extension LedgerRules {
    /// Appends the journal row of a command, whether it succeeded or was refused.
    static func append<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ outcome: Outcome,
        kind: JournalRow.Kind? = nil,
        movements: consuming [Movement],
        costs: [CostInput] = [],
        reason: Reference? = nil,
        document: Reference? = nil,
        _ state: inout State
    ) throws(State.Failure) {
        var note = command.journalNote
        if case .confirm = command, case .reservation(let order) = outcome {
            note.document = order.orderReference
        }
        if case .purchaseOrder(let order) = outcome { note.document = Reference(to: order.id) }
        // Older releases write this row without a reason, and all nodes must write identical rows.
        if origin.featureVersion >= .thirdRelease, case .setAccess(let grant) = command {
            note.reason = grant.reason
        }
        try append(
            kind: kind ?? command.kind,
            cause: origin.cause(outcome),
            movements: movements,
            costs: costs,
            reason: reason ?? note.reason,
            document: document ?? note.document,
            sale: outcome.isRefusal ? nil : note.sale,
            &state
        )
    }

    /// Appends a journal row with the next sequence number and the current position and time.
    static func append<State: LedgerRows>(
        kind: JournalRow.Kind,
        cause: consuming JournalRow.Cause,
        movements: consuming [Movement],
        costs: [CostInput] = [],
        reason: consuming Reference? = nil,
        document: consuming Reference? = nil,
        sale: consuming SaleID? = nil,
        _ state: inout State
    ) throws(State.Failure) {
        var header = state.header
        header.journalSequence += 1
        state.header = header
        var row =
            JournalRow(
                sequence: header.journalSequence,
                position: header.position,
                logTime: header.logTime,
                kind: kind,
                cause: cause,
                movements: movements,
                reason: reason,
                document: document,
                sale: sale
            )
        if !costs.isEmpty || kind == .changeUnit
            || row.movements.contains(where: { $0.onHand | $0.incoming != 0 })
        {
            try value(&row, costs, &state)
        }
        try state.append(row)
    }
}

extension Reference {
    /// Creates a reference with the same text as an identifier.
    init(to id: some ClientIdentifier) { self.init(unchecked: id.text) }

    /// The reason code of a journal row that writes off goods lost during a transfer.
    public static let lostInTransit = Reference(unchecked: "LOST_IN_TRANSIT")
    /// The reason code of a journal row that books a fact as an adjustment because the fact doesn't match its document.
    public static let unmatchedFact = Reference(unchecked: "UNMATCHED_FACT")
    /// The reason code of a journal row that books the sale of an item that was added to the catalogue late.
    public static let lateItem = Reference(unchecked: "LATE_ITEM")
    /// The reason code of the adjustment by which the connector reports a customer's return.
    package static let sourceReturn = Reference(unchecked: "RETURN")
    /// The reason code of the fact in which a store's agent reports the damaged units that a count has found.
    package static let countedDamage = Reference(unchecked: "COUNT")
    /// The reference with which an order is marked as paid when a waiver leaves nothing due.
    static let waived = Reference(unchecked: "WAIVED")
    /// The reason code of a journal row that cancels an order because it was not paid in time.
    public static let unpaid = Reference(unchecked: "UNPAID")
    /// The reason code of a journal row in which a customer empties their cart or cancels their order.
    public static let cart = Reference(unchecked: "cart")
    /// The reason code of a journal row that moves or decides an order without waiting for its store.
    public static let forced = Reference(unchecked: "FORCED")
    /// The reason code of a journal row that decides a request because its store stayed offline.
    public static let deadline = Reference(unchecked: "DEADLINE")
    /// The reason code of a journal row that takes an item off sale because staff couldn't find it.
    public static let notFound = Reference(unchecked: "NOT_FOUND")
}
