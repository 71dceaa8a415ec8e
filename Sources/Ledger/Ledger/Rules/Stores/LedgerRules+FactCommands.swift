/// The rules that run a fact's command, and open a conflict if it doesn't match the document that it names.
extension LedgerRules {
    /// The result of booking a fact, from which its journal row is built.
    struct Booking {
        var kind: JournalRow.Kind
        var outcome: Outcome
        var reason: Reference?
        var document: Reference?
        var sale: SaleID?
        /// Whether the fact reports a return that a command has already booked.
        var isRepeat = false
    }

    /// Books a fact's command, or an adjustment if it doesn't match its document; returns nil on overflow.
    static func book<State: LedgerRows>(
        _ command: Command,
        _ receipt: SaleReceipt,
        _ mark: FactMark,
        _ key: LocationKey,
        _ fate: inout FactFate,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Booking? {
        let outcome = try execute(
            fact: command,
            receipt,
            at: mark.location,
            origin,
            &state,
            &pending,
            &changes
        )
        let note = command.journalNote
        guard case .refused(let refusal) = outcome else {
            if let mismatch = pending.mismatch {
                fate.insert(.unmatched)
                openConflict(
                    mismatch,
                    sku: pending.mismatchedItem ?? command.physicalLines.first?.sku,
                    units: 0,
                    mark,
                    key,
                    &state
                )
            }
            return Booking(
                kind: command.kind,
                outcome: outcome,
                reason: note.reason,
                document: note.document,
                sale: note.sale
            )
        }
        if case .quantityOverflow = refusal { return nil }
        if case .returnExists = refusal {
            return Booking(
                kind: command.kind,
                outcome: .done,
                document: command.subject,
                isRepeat: true
            )
        }
        fate.insert(.unmatched)
        pending = PendingLevels(cause: mark)
        let moved = command.physicalLines.filter { $0.change != 0 }.map {
            StockLine(sku: $0.sku, location: mark.location, quantity: $0.change)
        }
        guard case .merged(let lines) = try resolve(moved, to: .record, &state) else {
            preconditionFailure("the fact's items and store were already looked up")
        }
        let corrected = try moveOnHand(lines, sign: 1, &state, &pending)
        guard !corrected.isRefusal else { return nil }
        let units = lines.reduce(0) { $0 + $1.quantity }
        openConflict(refusal.reason, sku: lines.first?.sku, units: units, mark, key, &state)
        return Booking(
            kind: .adjust,
            outcome: corrected,
            reason: .unmatchedFact,
            document: command.subject ?? note.document
        )
    }

    /// Opens the conflict about a fact that doesn't match the document that it names.
    private static func openConflict<State: LedgerRows>(
        _ mismatch: Refusal.Reason,
        sku: SKU?,
        units: Quantity,
        _ mark: FactMark,
        _ key: LocationKey,
        _ state: inout State
    ) {
        var conflict = Conflict(
            kind: .unmatched,
            location: mark.location,
            sku: sku,
            openedAt: state.header.position,
            openedTime: state.header.logTime,
            cause: mark,
            quantity: units
        )
        conflict.mismatch = mismatch
        state.setStoreRecord(
            .conflict(conflict),
            key: .factConflict(key, mark.epoch, mark.sequence, line: LedgerLimits.factLinesMax)
        )
    }

    private static func execute<State: LedgerRows>(
        fact command: Command,
        _ receipt: SaleReceipt,
        at location: LocationID,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        switch command {
        case .shipTransfer(let ship) where try state.transfer(ship.transfer)?.from != location:
            .refused(.transferNotFound(ship.transfer))
        case .receiveTransfer(let arrival)
        where try state.transfer(arrival.transfer)?.to != location:
            .refused(.transferNotFound(arrival.transfer))
        case .returnAllotment: .done
        case .fulfill(let handOver):
            try fulfill(handOver, receipt: receipt, origin, &state, &pending, &changes)
        case .returnGoods(let goods) where origin.featureVersion >= .thirdRelease:
            try returnGoods(goods.refunding(receipt.payment), origin, &state, &pending, &changes)
        default: try execute(command, origin, &state, &pending, &changes)
        }
    }
}

extension Command {
    /// The id of the sale, reservation or transfer that the command concerns.
    fileprivate var subject: Reference? {
        switch namedDocuments.first {
        case .sale(let id): Reference(to: id)
        case .reservation(let id): Reference(to: id)
        case .transfer(let id): Reference(to: id)
        case nil: journalNote.sale.map(Reference.init(to:))
        }
    }
}

extension ReturnGoods {
    fileprivate func refunding(_ payment: Payment?) -> ReturnGoods {
        var command = self
        command.refund = payment
        return command
    }
}
