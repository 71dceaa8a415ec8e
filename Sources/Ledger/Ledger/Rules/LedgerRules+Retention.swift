/// What is over retires, a day at a time, and comes back for a return.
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

    /// With the first entry of a day.
    ///
    /// Never beyond the day of the entry before: the copies in a request are as of that, however long the ledger has
    /// rested since.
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

    /// Makes documents anew of those copies in a request whose originals have retired, each with a row.
    ///
    /// What is retired hasn't changed since the horizon, so a copy as of then or later is what it last was. If two
    /// returns bring the same copy, the second finds what the first has made of it.
    static func reopen<State: LedgerRows>(
        for request: Request,
        _ state: inout State
    ) throws(State.Failure) {
        for (index, copy) in request.copies.enumerated() {
            guard !copy.document.isOpen, copy.asOf >= (try state.retention()).horizon,
                try state.document(copy.document.name) == nil
            else { continue }
            let outcome: Outcome
            switch copy.document {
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

    /// The promises of a level that were made since the horizon: of older ones nodes may have the rows or not.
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
