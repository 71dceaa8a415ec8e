/// The business rules, which apply each log entry to a `LedgerState`.
///
/// They are pure and deterministic: the same entries produce the same rows and answers on every node. A refusal is an
/// ordinary answer. The rules throw only if the storage fails, and then the node halts.
public enum LedgerRules {
    /// Applies the log entry at `position`.
    ///
    /// It advances the ledger's time, expires the holds that are due, and then executes the entry's command. The keys
    /// of all changed rows are appended to `changes`.
    /// - Precondition: `position` is greater than the state's position.
    public static func apply<State: LedgerState>(
        _ entry: LedgerEntry,
        at position: Position,
        to state: inout State,
        changes: inout LedgerChanges
    ) throws(State.Failure) -> Applied {
        var header = state.header
        precondition(position > header.position, "entries are applied once, in log order")
        header.position = position
        let previous = header.logTime
        header.logTime = previous.next(stamp: entry.stamp)
        state.header = header
        if entry.featureVersion >= .thirdRelease { state.adoptStoreLinks() }
        if header.logTime.midnight > previous { try moveHorizon(after: previous, &state) }
        try expireDue(with: entry, after: previous, &state, &changes)
        switch entry.content {
        case .request(let request, let digest):
            let answer = try answer(request, digest, entry.featureVersion, &state, &changes)
            return Applied(answer: answer, boundary: nil)
        case .tick:
            return Applied(answer: nil, boundary: nil)
        case .boundary(let token):
            return Applied(answer: nil, boundary: token)
        }
    }

    /// Returns the answer that a request would get now, without changing or remembering anything.
    ///
    /// The dry run uses the state's current position and time, so holds that are about to expire still count. It
    /// assumes that connected stores return any recalled allotments.
    public static func validate<State: LedgerState>(
        _ request: Request,
        featureVersion: FeatureVersion = .first,
        on state: inout State
    ) throws(State.Failure) -> Answer {
        let digest = request.command.payloadDigest()
        var answer: Answer
        if let remembered = try remembered(request.id, featureVersion, &state) {
            answer = replay(remembered, of: request, digest, featureVersion, header: state.header)
        } else {
            let header = state.header
            let outcome: Outcome
            var request = request
            if let violation = request.admit(state.renames) {
                outcome = .refused(.malformed(violation))
            } else {
                let origin = CommandOrigin(
                    request,
                    .alone(digest: digest),
                    featureVersion: featureVersion
                )
                let tried = try dryRun(request, origin, &state).outcome
                if let recalled = try outcomeAfterRecall(tried, &state) {
                    outcome = recalled
                } else {
                    outcome =
                        try reviewShortage(tried, of: request, origin, &state)?.outcome ?? tried
                }
            }
            answer = Answer(position: header.position, logTime: header.logTime, outcome: outcome)
        }
        answer.validated = true
        return answer
    }

    /// Executes a request on a staged state, and discards its writes.
    ///
    /// With `recalling`, it runs as if all connected stores had returned their allotments, and also returns the levels
    /// at which it needed those units.
    static func dryRun<State: LedgerState>(
        _ request: Request,
        _ origin: CommandOrigin,
        recalling: Bool = false,
        _ state: inout State
    ) throws(State.Failure) -> (outcome: Outcome, needed: [LevelKey]) {
        var needed: [LevelKey] = []
        var origin = origin
        if recalling { origin.recalls = false }
        let outcome = try staging(&state) { staged, _ throws(State.Failure) in
            var changes = LedgerChanges()
            staged.assumesRecalls = recalling
            defer {
                needed = staged.levelsNeedingRecall
                if needed.isEmpty, origin.featureVersion >= .fourthRelease {
                    needed = staged.overAllottedLevels()
                }
            }
            try reopen(for: request, origin, &staged)
            if case .batch(let batch) = request.command {
                return try perform(batch, origin, &staged, &changes)
            }
            return try perform(request.command, origin, &staged, &changes)
        }
        return (outcome, needed)
    }

    /// Returns the stored answer to a repeated request, or executes and journals a new request.
    private static func answer<State: LedgerState>(
        _ request: Request,
        _ digest: UInt64,
        _ featureVersion: FeatureVersion,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Answer {
        if let remembered = try remembered(request.id, featureVersion, &state) {
            return replay(remembered, of: request, digest, featureVersion, header: state.header)
        }
        let stored = featureVersion >= .thirdRelease ? request.command.storedDigest(digest) : digest
        let origin = CommandOrigin(request, .alone(digest: stored), featureVersion: featureVersion)
        var request = request
        let violation = request.admit(state.renames)
        if !request.copies.isEmpty { try reopen(for: request, origin, &state) }
        var pending = PendingLevels()
        var outcome: Outcome
        if let violation {
            outcome = .refused(.malformed(violation))
        } else if case .batch(let batch) = request.command {
            outcome = try answer(batch, origin, &state, &changes)
        } else if case .bookPaidOrder(let order) = request.command, !request.skipsRecall,
            let provisional = try recallFirst(for: order, &state)
        {
            return provisional
        } else {
            outcome = try decide(request.command, origin, &state, &pending, &changes)
        }
        let (position, logTime) = (state.header.position, state.header.logTime)
        if outcome.isRefusal, !request.skipsRecall,
            case let levels = try levelsToRecall(after: outcome, &state), !levels.isEmpty
        {
            var provisional = Answer(position: position, logTime: logTime, outcome: outcome)
            provisional.levelsToRecall = levels
            return provisional
        }
        if outcome.isRefusal, let review = try reviewShortage(outcome, of: request, origin, &state)
        {
            if !review.levelsToRecall.isEmpty {
                var provisional = Answer(position: position, logTime: logTime, outcome: outcome)
                provisional.levelsToRecall = review.levelsToRecall
                return provisional
            }
            if review.outcome.isRefusal { outcome = review.outcome }
        }
        try record(request.command, origin, outcome, pending, &state, &changes)
        return Answer(position: position, logTime: logTime, outcome: outcome)
    }

    /// Returns the stored answer to a request, ignoring one that another node may have dropped already.
    ///
    /// Every node has the journal rows since the retention horizon. The node that receives a request looks for an
    /// older answer itself, before the request enters the log.
    private static func remembered<State: LedgerState>(
        _ id: RequestID,
        _ featureVersion: FeatureVersion,
        _ state: inout State
    ) throws(State.Failure) -> RememberedAnswer? {
        guard let remembered = try state.rememberedAnswer(id) else { return nil }
        let time = remembered.answer.logTime
        let isRemembered =
            featureVersion >= .fourthRelease
            ? time >= (try state.retention()).horizon
            : time > state.header.logTime.earlier(by: LedgerLimits.answerRetentionMin)
        return isRemembered ? remembered : nil
    }

    /// Returns the answer to a request that repeats the id of an earlier one, without a log entry.
    package static func replay(
        _ remembered: RememberedAnswer,
        of request: Request,
        header: LedgerHeader
    ) -> Answer {
        replay(remembered, of: request, request.command.payloadDigest(), .newest, header: header)
    }

    static func replay(
        _ remembered: RememberedAnswer,
        of request: Request,
        _ digest: UInt64,
        _ featureVersion: FeatureVersion,
        header: LedgerHeader
    ) -> Answer {
        guard
            remembered.digest == digest || remembered.digest == request.command.storedDigest(digest)
        else {
            // This refusal is not stored, so the id stays bound to its original command.
            return Answer(
                position: header.position,
                logTime: header.logTime,
                outcome: .refused(.idempotencyKeyReused(request.id))
            )
        }
        var answer = remembered.answer
        answer.replayed = true
        // Each node redacts its older rows at its own pace, and the answer must not depend on that.
        if featureVersion >= .thirdRelease { answer.outcome = answer.outcome.redacted }
        return answer
    }

    /// Executes a command and appends its journal row, even if the command is refused.
    static func perform<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        var pending = PendingLevels()
        let outcome = try decide(command, origin, &state, &pending, &changes)
        try record(command, origin, outcome, pending, &state, &changes)
        return outcome
    }

    /// Checks ``Request/handlesMeasured`` and the quantity bound, and executes a command, leaving its stock changes in `pending`.
    private static func decide<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if !origin.handlesMeasured, let sku = try measuredItem(in: command, &state) {
            return .refused(.measuredItem(sku))
        }
        let unusual = try command.unusualQuantity(
            measure: { state.measure(of: $0) },
            { id throws(State.Failure) in
                guard let key = try state.locationKey(id) else { return 0 }
                return try state.location(key)?.quantityBound ?? 0
            }
        )
        if let unusual { return .refused(unusual) }
        return try execute(command, origin, &state, &pending, &changes)
    }

    /// Writes the pending stock levels unless the command was refused, and always appends its journal row.
    private static func record<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ outcome: Outcome,
        _ pending: PendingLevels,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) {
        let refused = outcome.isRefusal
        if !refused { try pending.write(to: &state, &changes) }
        changes.tally.count(command.kind, outcome)
        let movements = refused ? [] : pending.changedMovements
        try append(
            command,
            origin,
            outcome,
            kind: refused ? nil : pending.kind,
            movements: movements,
            costs: refused ? [] : pending.costs,
            reason: pending.reason,
            document: pending.document,
            &state
        )
        // The search for reservations at risk reads the journal, so it finds a new order only now, and nothing of a
        // batch before that is committed.
        guard case .alone = origin.role,
            command.kind == .bookPaidOrder || origin.featureVersion >= .fourthRelease
        else { return }
        for movement in movements where movement.after.isOversold {
            try nameRisks(movement.key, &state)
        }
    }
}

extension LogTime {
    /// Returns the log time of the next entry: its `stamp`, but at least one microsecond after this time.
    ///
    /// The stamp is capped at the end of the year 9999, so that a faulty clock can't make the time overflow.
    func next(stamp: LogTime) -> LogTime {
        let bounded = min(stamp.microseconds, LedgerLimits.stampMax.microseconds)
        return LogTime(microseconds: max(microseconds + 1, bounded))
    }
}
