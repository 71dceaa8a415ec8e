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
        /// The fact's own reason and document, where an adjustment has replaced them.
        var replaced = JournalNote()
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
                let sku = pending.mismatchedItem ?? command.physicalLines.first?.sku
                openConflict(mismatch, of: command, sku: sku, units: 0, mark, key, origin, &state)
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
        return try adjust(for: command, refusal.reason, mark, key, origin, &state, &pending)
    }

    /// Books the stock changes of a fact that doesn't match its document as an adjustment; returns nil on overflow.
    private static func adjust<State: LedgerRows>(
        for command: Command,
        _ mismatch: Refusal.Reason,
        _ mark: FactMark,
        _ key: LocationKey,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Booking? {
        // Older releases book only the change on hand, and all nodes must write identical rows.
        let keepsDetails = origin.featureVersion >= .fourthRelease
        var lines = command.physicalLines
        if !keepsDetails { for index in lines.indices { lines[index].damaged = 0 } }
        lines.removeAll { $0.change == 0 && $0.damaged == 0 }
        var views: [LevelView] = []
        for line in lines {
            let slot = try pending.slot(of: levelKey(line.sku, mark.location, &state), &state)
            guard pending.add(onHand: line.change, damaged: line.damaged, slot) else { return nil }
            views.append(
                LevelView(sku: line.sku, location: mark.location, level: pending.level(slot))
            )
        }
        let named = lines.first { $0.damaged > 0 } ?? lines.first
        openConflict(
            mismatch,
            of: command,
            sku: named?.sku,
            units: keepsDetails ? named?.change ?? 0 : lines.reduce(0) { $0 + $1.change },
            damaged: named?.damaged ?? 0,
            mark,
            key,
            origin,
            &state
        )
        let note = command.journalNote
        var booking = Booking(
            kind: .adjust,
            outcome: .levels(views),
            reason: .unmatchedFact,
            document: command.subject ?? note.document
        )
        if keepsDetails {
            booking.replaced.reason = note.reason
            if booking.document != note.document { booking.replaced.document = note.document }
        }
        return booking
    }

    /// Opens the conflict about a fact that doesn't match the document that it names.
    static func openConflict<State: LedgerRows>(
        _ mismatch: Refusal.Reason,
        of command: Command,
        sku: SKU?,
        units: Quantity,
        damaged: Quantity = 0,
        _ mark: FactMark,
        _ key: LocationKey,
        _ origin: CommandOrigin,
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
        (conflict.mismatch, conflict.damaged) = (mismatch, damaged)
        if case .receive(let delivery) = command, mismatch == .malformed,
            let index = delivery.costs.firstIndex(where: { $0 != nil })
        {
            (conflict.sku, conflict.wanted) = (delivery.lines[index].sku, delivery.costs[index])
        }
        if case .fulfill(let handOver) = command, origin.featureVersion >= .fourthRelease {
            conflict.promises = [handOver.reservation]
        }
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

extension PendingLevels {
    /// Moves stock as a fact's line reports it, or returns false on overflow.
    ///
    /// The ledger may know fewer unavailable units than the store removed, and then removes those that it has.
    mutating func add(onHand: Quantity, damaged: Quantity, _ slot: Int) -> Bool {
        add(onHand, to: .onHand, slot)
            && add(max(damaged, -level(slot).unavailable), to: .unavailable, slot)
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
