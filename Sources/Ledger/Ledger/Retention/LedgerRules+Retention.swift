/// The rules that retire closed documents once a day, and reopen one when goods are returned to it.
extension LedgerRules {
    static func setRetention<State: LedgerRows>(
        _ command: SetRetention,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        var retention = try state.retention()
        retention.days = command.days
        state.setStoreRecord(.retention(retention), key: .retention)
        return .done
    }

    /// Advances the retention horizon; the first entry of each day calls this.
    ///
    /// The horizon never passes the day of the previous entry. The document snapshots in a request date from that
    /// entry, and must stay valid however long the ledger has been idle.
    static func moveHorizon<State: LedgerRows>(
        after previous: LogTime,
        _ state: inout State
    ) throws(State.Failure) {
        var retention = try state.retention()
        let due = min(retention.horizon(on: state.header.logTime), previous.midnight)
        guard due > retention.horizon else { return }
        retention.horizon = due
        state.setStoreRecord(.retention(retention), key: .retention)
    }

    /// Restores retired documents from the request's snapshots, and journals each one.
    ///
    /// A retired document hasn't changed since the horizon, so a snapshot from then or later is its final state. If two
    /// returns carry the same snapshot, the second one uses the document that the first one restored.
    static func reopen<State: LedgerRows>(
        for request: Request,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) {
        for (index, copy) in request.copies.enumerated() {
            guard !copy.document.isOpen, copy.asOf >= (try state.retention()).horizon,
                try state.document(copy.document.name) == nil
            else { continue }
            let outcome: Outcome
            switch origin.featureVersion >= .thirdRelease ? copy.document.redacted : copy.document {
            case .reservation(let reservation):
                state.setReservation(reservation, previous: nil)
                outcome = .reservation(reservation)
            case .sale(let sale):
                state.createSale(sale.id)
                outcome = .sale(sale)
            case .transfer: continue
            }
            try append(
                kind: .reopen,
                cause: .part(of: request.id, index: index, actor: request.actor, outcome: outcome),
                movements: [],
                &state
            )
        }
    }

    /// Returns a level's reservations that were created since the horizon, because not every node has older rows.
    static func promises<State: LedgerRows>(
        at level: LevelKey,
        in wanted: Reservation.State,
        limit: Int,
        _ state: inout State
    ) throws(State.Failure) -> [Reservation] {
        let horizon = try state.retention().horizon
        return try state.promises(at: level, in: wanted, limit: limit)
            .filter { $0.takenAt >= horizon }
    }
}
