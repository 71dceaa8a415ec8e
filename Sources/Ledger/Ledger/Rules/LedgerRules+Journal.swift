/// What the journal says of a command.
extension LedgerRules {
    /// Appends the row of a command, whatever came of it.
    static func append<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ outcome: Outcome,
        movements: consuming [Movement],
        reason: Reference? = nil,
        _ state: inout State
    ) throws(State.Failure) {
        var note = command.journalNote
        if case .confirm = command, case .reservation(let order) = outcome {
            note.document = order.orderReference
        }
        // Earlier programs write this row without a reason, and all nodes must write the same row.
        if origin.usesStoreLinks, case .setAccess(let grant) = command {
            note.reason = grant.reason
        }
        try append(
            kind: command.kind,
            cause: origin.cause(outcome),
            movements: movements,
            reason: reason ?? note.reason,
            document: note.document,
            sale: outcome.isRefusal ? nil : note.sale,
            &state
        )
    }

    /// Appends the next row of the journal.
    static func append<State: LedgerRows>(
        kind: JournalRow.Kind,
        cause: consuming JournalRow.Cause,
        movements: consuming [Movement],
        reason: consuming Reference? = nil,
        document: consuming Reference? = nil,
        sale: consuming SaleID? = nil,
        _ state: inout State
    ) throws(State.Failure) {
        var header = state.header
        header.journalSequence += 1
        state.header = header
        try state.append(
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
        )
    }
}

extension Reference {
    /// Refers to something by its identifier.
    init(to id: some ClientIdentifier) { self.init(unchecked: id.text) }

    /// The reason of a row that writes off what was lost between two locations.
    public static let lostInTransit = Reference(unchecked: "LOST_IN_TRANSIT")
    /// The reason of a row that corrects a level by what a fact says to have moved, since the document
    /// that it names is not as it says.
    public static let unmatchedFact = Reference(unchecked: "UNMATCHED_FACT")
    /// The reason of a row that books units of an item that wasn't in the catalogue at first.
    public static let lateItem = Reference(unchecked: "LATE_ITEM")
}
