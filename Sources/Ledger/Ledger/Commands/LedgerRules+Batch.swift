/// The rules that execute a batch of commands atomically.
extension LedgerRules {
    /// Executes a batch on a staged copy of the state, and commits the writes only if no command is refused.
    static func answer<State: LedgerState>(
        _ batch: Batch,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        var made = LedgerChanges()
        let outcome = try staging(&state) { staged, keep throws(State.Failure) in
            let outcome = try perform(batch, origin, &staged, &made)
            keep = !outcome.isRefusal
            return outcome
        }
        guard !outcome.isRefusal else { return outcome }
        changes.append(made)
        guard origin.featureVersion >= .fourthRelease else { return outcome }
        for key in made.levels where try state.level(key).isOversold { try nameRisks(key, &state) }
        return outcome
    }

    /// Executes a batch's commands in order, and stops at the first refusal.
    static func perform<State: LedgerRows>(
        _ batch: Batch,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        var outcomes: [Outcome] = []
        outcomes.reserveCapacity(batch.commands.count)
        for (index, command) in batch.commands.enumerated() {
            let outcome = try perform(command, origin.part(index), &state, &changes)
            if case .refused(let refusal) = outcome {
                return .refused(.batchRefused(index: index, refusal))
            }
            outcomes.append(outcome)
        }
        return .batch(outcomes)
    }

    /// Runs `body` on a ``StagedState``, and discards its writes unless `body` sets `keep`.
    ///
    /// The state is moved into the staged state and back, so it is never copied.
    static func staging<State: LedgerState>(
        _ state: inout State,
        _ body: (inout StagedState<State>, _ keep: inout Bool) throws(State.Failure) -> Outcome
    ) throws(State.Failure) -> Outcome {
        var staged = StagedState(over: consume state)
        var keep = false
        do throws(State.Failure) {
            let outcome = try body(&staged, &keep)
            if keep { try staged.commit() }
            let done = consume staged
            state = done.base
            return outcome
        } catch {
            let done = consume staged
            state = done.base
            throw error
        }
    }
}
