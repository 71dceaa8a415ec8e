import Ledger

/// Replays all commands in position order through the ledger's own rules, and compares every answer and read.
///
/// The positions define one order, the witness, which is a linearization if the cluster is correct. The check is cheap
/// and exact, and covers what the search can't, such as reads of any staleness. Unlike the search, it trusts the
/// positions.
///
/// Clients don't see everything. If a command may have been applied without an answer, the part of the history that
/// shares variables with it is skipped. Ticks can expire holds between two known entries. The check assumes such a tick
/// where an answer requires one, and the log times and positions allow it.
struct WitnessCheck {
    /// An entry or a read that a client observed at a log position.
    private struct Observation {
        enum Content {
            case entry(Request, Answer)
            case read(ReadSubject, ReadValue)
        }

        let position: Position
        let call: CallID
        let content: Content
        /// The log time of the next known entry after this observation.
        var nextLogTime: LogTime?

        var isRead: Bool {
            if case .read = content { true } else { false }
        }
    }

    let indexed: IndexedHistory
    let problem: SearchProblem

    /// Returns the first fault of each independent part of the history.
    func faults() -> [HistoryFault] {
        guard canBeSplit || indexed.requests.allSatisfy({ $0.answer != nil }) else { return [] }
        var faults: [HistoryFault] = []
        var trust = Trust(problem)
        var state = InMemoryLedgerState()
        let observations = observations()
        var next = 0
        while next < observations.count {
            let observation = observations[next]
            var end = next + 1
            var wrong: [Observation] = []
            switch observation.content {
            case .entry(let request, let observed):
                guard observation.position > state.header.position,
                    observed.logTime > state.header.logTime
                else {
                    // Positions or log times contradict each other, which `PositionCheck` reports.
                    return faults
                }
                if observed.outcome.unpricedItem != nil, !knowsPrices {
                    trust.lose(observation.call)
                }
                if !replay(request, observed, on: &state), trust.has(observation.call) {
                    wrong = [observation]
                }
            case .read:
                while end < observations.count, observations[end].isRead,
                    observations[end].position == observation.position
                {
                    end += 1
                }
                wrong = replay(observations[next..<end], on: &state, &trust)
            }
            for one in wrong {
                trust.lose(one.call)
                faults.append(fault(one, state))
            }
            next = end
        }
        return faults
    }

    /// Whether the history can be split into independent parts, which requires a model of every command.
    ///
    /// An unanswered command without a model could have affected anything.
    private var canBeSplit: Bool { indexed.requests.allSatisfy(\.command.isModelled) }

    /// Whether every edit of an item was answered, without which the prices that orders record can't be replayed.
    private var knowsPrices: Bool {
        indexed.requests.allSatisfy { $0.answer != nil || $0.command.kind != .upsertItem }
    }

    private func observations() -> [Observation] {
        let checksPrices = knowsPrices
        var observations = indexed.requests.compactMap { request in
            request.answer.map { answer in
                var answer = answer
                if !checksPrices { answer.outcome = answer.outcome.withoutTerms }
                return Observation(
                    position: answer.position,
                    call: request.calls[0],
                    content: .entry(request.requested, answer)
                )
            }
        }
        observations += indexed.reuses.map { reuse in
            Observation(
                position: reuse.answer.position,
                call: reuse.call,
                content: .entry(
                    Request(id: reuse.id, actor: .anyone, command: reuse.command),
                    reuse.answer
                )
            )
        }
        observations += indexed.reads.compactMap { read in
            read.report.position.map {
                Observation(
                    position: $0,
                    call: read.call,
                    content: .read(
                        read.subject,
                        checksPrices ? read.report.value : read.report.value.withoutTerms
                    )
                )
            }
        }
        // Sort a read after the entry at the same position, because it sees that entry's effect.
        observations.sort { first, second in
            (first.position, first.isRead ? 1 : 0, first.call)
                < (second.position, second.isRead ? 1 : 0, second.call)
        }
        var next: LogTime?
        for index in observations.indices.reversed() {
            observations[index].nextLogTime = next
            if case .entry(_, let answer) = observations[index].content { next = answer.logTime }
        }
        return observations
    }

    private func fault(_ observation: Observation, _ state: InMemoryLedgerState) -> HistoryFault {
        let expected =
            switch observation.content {
            case .entry(let request, _): state.rememberedAnswer(request.id)?.answer.outcome.summary
            case .read(let subject, _): state.value(of: subject).summary
            }
        return HistoryFault(
            .witnessDiffers,
            "replaying in position order gives \(expected ?? "a refusal of the reused id"): "
                + indexed.summary(for: [observation.call]),
            calls: [observation.call]
        )
    }

    // MARK: - Replaying

    /// Applies a command, and returns whether it gets the observed answer.
    ///
    /// If more holds are due than one entry expires, as many unseen ticks are inserted before it as its answer
    /// requires.
    private func replay(
        _ request: Request,
        _ observed: Answer,
        on state: inout InMemoryLedgerState
    ) -> Bool {
        if problem.logTimes.isPaced, !problem.logTimes.isClear(observed.logTime) {
            return replayDuringBurst(request, observed, on: &state)
        }
        let before = state
        guard state.apply(request, observed) != observed else { return true }
        guard !problem.logTimes.isClear(observed.logTime) else { return false }
        let last = state
        var ticked = before
        let eve = LogTime(microseconds: observed.logTime.microseconds - 1)
        while let due = ticked.earliestExpiry, due <= eve, eve > before.header.logTime,
            ticked.header.position.rawValue + 1 < observed.position.rawValue
        {
            ticked.tick(at: eve)
            // Reset the log time, because the next tick follows so closely that the same holds are due.
            ticked.header.logTime = before.header.logTime
            state = ticked
            if state.apply(request, observed) == observed { return true }
        }
        state = last
        return false
    }

    /// Replays a command while paced expiry works through a backlog, expiring the fewest holds that explain its answer.
    private func replayDuringBurst(
        _ request: Request,
        _ observed: Answer,
        on state: inout InMemoryLedgerState
    ) -> Bool {
        // Pretend that an entry just before this one left a backlog, so that this entry expires the fewest holds.
        state.header.logTime = LogTime(microseconds: observed.logTime.microseconds - 1)
        let fitting = state.endingHolds(dueBy: observed.logTime) { state in
            var state = state
            return state.apply(request, observed, isPaced: true) == observed
        }
        state = fitting ?? state
        return state.apply(request, observed, isPaced: true) == observed
    }

    /// Checks the reads at one position, which all saw the same state, and returns those that disagree with it.
    ///
    /// If holds may have expired unseen, as many are expired as all the answers together require.
    private func replay(
        _ reads: ArraySlice<Observation>,
        on state: inout InMemoryLedgerState,
        _ trust: inout Trust
    ) -> [Observation] {
        var wrong: [Observation] = []
        while true {
            let judged = reads.filter { trust.has($0.call) }
            guard let odd = firstOdd(among: judged, on: state) else { return wrong }
            if let ticked = ticked(state, until: judged) {
                state = ticked
                return wrong
            }
            trust.lose(odd.call)
            wrong.append(odd)
        }
    }

    /// Returns the state after the fewest unseen expiries that explain all reads, or nil if none does.
    private func ticked(
        _ state: InMemoryLedgerState,
        until reads: [Observation]
    ) -> InMemoryLedgerState? {
        guard let read = reads.first else { return nil }
        let hasLogSpace = state.header.position < read.position
        if problem.logTimes.isPaced {
            let eve = read.nextLogTime.map { LogTime(microseconds: $0.microseconds - 1) }
            let latest = eve ?? problem.logTimes.latest ?? LogTime(microseconds: .max)
            return state.endingHolds(dueBy: hasLogSpace ? latest : state.header.logTime) {
                firstOdd(among: reads, on: $0) == nil
            }
        }
        guard hasLogSpace else { return nil }
        var ticked = state
        while let due = ticked.earliestExpiry {
            let time = max(due, LogTime(microseconds: state.header.logTime.microseconds + 1))
            if let next = read.nextLogTime, time >= next { return nil }
            if let latest = problem.logTimes.latest, time > latest { return nil }
            // One tick may expire several holds, so this tick replaces the one tried before.
            ticked.header = state.header
            ticked.header.journalSequence = UInt64(ticked.journal.count)
            ticked.tick(at: time)
            if firstOdd(among: reads, on: ticked) == nil { return ticked }
        }
        return nil
    }

    private func firstOdd(
        among reads: [Observation],
        on state: InMemoryLedgerState
    ) -> Observation? {
        reads.first { read in
            guard case .read(let subject, let observed) = read.content else { return false }
            return !state.value(of: subject).agrees(with: observed)
        }
    }
}

/// Tracks the parts of a history that can still be checked: those with every command answered and no fault so far.
private struct Trust {
    private var partOfCall: [CallID: Int] = [:]
    private var isLost: [Bool]

    init(_ problem: SearchProblem) {
        isLost = problem.parts.map { part in part.contains { problem.ends[$0] == nil } }
        for (number, part) in problem.parts.enumerated() {
            for index in part { partOfCall[problem.operations[index].call] = number }
        }
    }

    func has(_ call: CallID) -> Bool { partOfCall[call].map { !isLost[$0] } ?? false }

    mutating func lose(_ call: CallID) {
        if let part = partOfCall[call] { isLost[part] = true }
    }
}

extension InMemoryLedgerState {
    /// Applies a request at the position and log time of its observed answer.
    fileprivate mutating func apply(
        _ request: Request,
        _ observed: Answer,
        isPaced: Bool = false
    ) -> Answer? {
        var changes = LedgerChanges()
        var entry = LedgerEntry.request(request, stamp: observed.logTime)
        // A client can't see an entry's feature version, but only the newer rules record prices.
        entry.featureVersion =
            observed.outcome.pricedVersion(for: request.command)
            ?? (isPaced ? .pacedExpiry : .first)
        return LedgerRules.apply(entry, at: observed.position, to: &self, changes: &changes).answer
    }

    /// Expires due holds one at a time, and returns the first state that satisfies `fits`, or nil if none does.
    fileprivate func endingHolds(dueBy time: LogTime, until fits: (Self) -> Bool) -> Self? {
        var state = self
        var changes = LedgerChanges()
        while !fits(state) {
            guard let due = state.nextExpired(at: time) else { return nil }
            _ = LedgerRules.expire(due, &state, &changes)
        }
        return state
    }

    /// Applies a tick, an entry that only expires holds.
    fileprivate mutating func tick(at time: LogTime) {
        var changes = LedgerChanges()
        _ = LedgerRules.apply(
            LedgerEntry(stamp: time, content: .tick),
            at: Position(header.position.rawValue + 1),
            to: &self,
            changes: &changes
        )
    }
}
