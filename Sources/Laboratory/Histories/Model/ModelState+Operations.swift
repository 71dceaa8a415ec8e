import Ledger

/// The log time at which an operation's entry was applied, as far as it is known.
struct ModelMoment {
    /// The exact log time, if an answer reported it.
    let logTime: LogTime?
    /// A lower bound on the log time.
    let earliest: LogTime
}

extension ModelState {
    /// Executes an operation, and returns whether its result matches what the client observed.
    ///
    /// On a mismatch, the caller must undo any partial changes. An unanswered operation matches only if it succeeds,
    /// because a refused one would have had no effect.
    func execute(
        _ operation: ModelOperation,
        number: Int,
        at moment: ModelMoment
    ) -> Bool {
        switch operation.action {
        case .read(let read): return accepts(read)
        case .reuse:
            guard let identity = operation.identity else { return false }
            let owner = identities[identity.slot.index]
            return owner != nil && owner != identity.command
        case .command(let command, let observed):
            guard let identity = operation.identity else {
                return execute(command, observed, number, moment)
            }
            guard identities[identity.slot.index] == nil else { return false }
            set(identity: identity.command, at: identity.slot)
            if execute(command, observed, number, moment) { return true }
            // An unanswered command that was refused still uses up its request id.
            return observed == nil
        }
    }

    private func execute(
        _ command: ModelCommand,
        _ observed: Outcome?,
        _ number: Int,
        _ moment: ModelMoment
    ) -> Bool {
        switch command {
        case .unmodelled: return false
        case .malformed(let violation):
            return agrees(.refused(.malformed(violation)), observed)
        case .upsertItem(let slot, let command, let levels):
            return agrees(upsert(command, at: slot, levels: levels, by: number), observed)
        case .upsertLocation(let slot, let command, let levels):
            return agrees(upsert(command, at: slot, levels: levels, by: number), observed)
        case .receive(let lines): return agrees(move(lines, sign: 1, for: .bring), observed)
        case .adjust(let lines, let hasReason):
            guard hasReason else { return agrees(.refused(.reasonRequired), observed) }
            return agrees(move(lines, sign: 1, for: .correct), observed)
        case .sell(let lines): return agrees(move(lines, sign: -1, for: .take), observed)
        case .reserve(let slot, let command, let lines, let replaces, let movesUnchangedLines):
            let outcome = reserve(
                command,
                at: slot,
                lines,
                replaces: replaces,
                movesUnchangedLines: movesUnchangedLines,
                logTime: moment.logTime,
                earliestLogTime: moment.earliest,
                by: number
            )
            return agrees(outcome, observed)
        case .extend(let slot, let command): return extend(command, at: slot, observed, moment)
        case .confirm(let slot, let command, let places):
            // Prices are left to the replay, so this refusal only needs a hold of the item.
            if let sku = observed?.unpricedItem {
                guard let hold = reservations[slot.index]?.reservation else { return false }
                return [.held, .expired].contains(hold.state)
                    && hold.lines.contains { $0.sku == sku }
            }
            let result = confirm(command, at: slot, places: places, by: number)
            return keep(result, at: slot, observed)
        case .fulfill(let slot, let command):
            let result = settle(command.reservation, at: slot, command.lines, handedOver: true)
            return keep(result, at: slot, observed)
        case .release(let slot, let command):
            let result = settle(command.reservation, at: slot, command.lines, handedOver: false)
            return keep(result, at: slot, observed)
        }
    }

    private func agrees(_ outcome: Outcome, _ observed: Outcome?) -> Bool {
        guard let observed else {
            if case .refused = outcome { return false }
            return true
        }
        return outcome == observed
    }

    /// Stores the changed reservation, and returns true, if the result matches the observed outcome.
    private func keep(
        _ result: Result<ModelReservation, ModelRefusal>,
        at slot: Slot,
        _ observed: Outcome?
    ) -> Bool {
        switch result {
        case .failure(let refused): return agrees(.refused(refused.refusal), observed)
        case .success(var changed):
            if let observed {
                guard case .reservation(let reservation) = observed, changed.accept(reservation)
                else { return false }
            }
            set(changed, at: slot)
            return true
        }
    }

    private func extend(
        _ command: Extend,
        at slot: Slot,
        _ observed: Outcome?,
        _ moment: ModelMoment
    ) -> Bool {
        if let refusal = refusalToExtend(command.reservation, at: slot) {
            return agrees(.refused(refusal), observed)
        }
        guard var held = reservations[slot.index] else { return false }
        let earliest = (moment.logTime ?? moment.earliest).advanced(by: command.ttl)
        if case .refused(.maxTTLReached(command.reservation, let latest))? = observed {
            guard let expiry = moment.logTime?.advanced(by: command.ttl), expiry > latest
            else { return false }
            return !held.knowsMaxExpireTime || held.reservation.maxExpireTime == latest
        }
        guard !held.knowsMaxExpireTime || earliest <= held.reservation.maxExpireTime
        else { return false }
        held.knowsExpireTime = moment.logTime != nil
        held.reservation.expireTime = held.knowsExpireTime ? earliest : LogTime(microseconds: 0)
        held.earliestExpiry = earliest
        held.reservation.version += 1
        return keep(.success(held), at: slot, observed)
    }
}
