import DequeModule
import Raft

/// The way of a committed entry into the state machine, and of its answer out.
extension ReplicaCore {
    /// Applies what is committed and at hand, unless the state's disk lags too far behind.
    ///
    /// One entry at least, and more until the driver's time is up: one may take a thousand times as long as another,
    /// and a node is taken for dead while it does nothing else.
    mutating func applyCommitted(
        now: NodeInstant,
        isCongested: (NodeID) -> Bool,
        until isTimeUp: () -> Bool
    ) {
        guard hasMoreToApply, now >= backpressure.resumesAt else { return }
        do {
            try machine.beginApplying()
        } catch {
            fail(error)
            return
        }
        defer { machine.endApplying() }
        let before = applied
        turn: while let entries = toApply.first?.entries, let first = entries.first?.index {
            // An earlier turn, or a copy of the state, may have ended within the range.
            let done = first <= applied ? first.distance(to: applied.next) : 0
            for offset in min(done, entries.count)..<entries.count {
                if applied > before, isTimeUp() { break turn }
                apply(entries, at: offset, isCongested: isCongested)
                guard halted == nil, damage == nil else { return }
            }
            toApply.removeFirst()
        }
        guard applied > before else { return }
        applyBegunAt = applyBegunAt ?? now
        stepRaft(.applied(through: applied))
        scheduler.window.noteApplied(through: applied)
        reads.applied(through: applied)
        freshness.applied(through: applied)
    }

    /// Whether there is more to apply at once, and the next turn is to come soon.
    public var hasMoreToApply: Bool {
        guard !isApplyPaused, !isInstalling, halted == nil, let range = toApply.first else {
            return false
        }
        return !range.entries.isEmpty
    }

    /// Tells consensus when what is committed isn't applied, or soon won't be: others should lead then.
    mutating func watchApply() {
        applyWatch.tick(applied: applied, hasMore: !toApply.isEmpty)
        let isBlocked = applyWatch.isBlocked(timeoutTicks: 2 * settings.raft.electionTicks)
        guard isBlocked != applyWatch.isReportedBlocked else { return }
        applyWatch.isReportedBlocked = isBlocked
        stepRaft(.applyBlocked(isBlocked))
    }

    /// All nodes apply an entry at the same time; where that takes long, a slower one is silent for longer than this one was.
    mutating func allowForLongApply(now: NodeInstant) {
        guard let begun = applyBegunAt.take() else { return }
        let ticks = Int(now.nanoseconds(since: begun) / settings.tickNanoseconds)
        if ticks >= settings.raft.electionTicks / 2 { stepRaft(.othersBusy(ticks: ticks)) }
    }

    private mutating func apply(_ entries: [Entry], at offset: Int, isCongested: (NodeID) -> Bool) {
        let entry = entries[offset]
        precondition(entry.index == applied.next, "entries are applied in order, without a gap")
        let result: ApplyResult<Machine.Output>
        do throws(ReplicaHalt) {
            let members = try Machine.membership(setBy: entry)
            result = try machine.apply(entries, at: offset)
            if let members { configuration = members }
        } catch {
            fail(error)
            return
        }
        applied = entry.index
        appliedTerm = entry.term
        if result.isBoundary { seal(isBoundary: true) }
        answerPending(at: entry, result.output, isCongested: isCongested)
    }

    /// Answers the request whose entry this is; one that lost its place is unknown no more: it is
    /// surely not there, but another with the same id may be, so its client asks again.
    private mutating func answerPending(
        at entry: Entry,
        _ answer: Machine.Output?,
        isCongested: (NodeID) -> Bool
    ) {
        while let first = pending.first, first.position.index <= entry.index {
            pending.removeFirst()
            guard first.position == entry.position else {
                finish(first.origin, .unknown)
                continue
            }
            if let answer, case .peer(let peer, let id) = first.origin {
                reply(answer, of: entry, to: peer, id: id, isCongested: isCongested)
            } else if let answer {
                finish(first.origin, .answered(answer), at: entry.index)
            } else {
                finish(first.origin, .applied(entry.index), at: entry.index)
            }
        }
    }

    // MARK: - Entries that memory no longer holds

    mutating func rangeToLoad() -> ClosedRange<LogIndex>? {
        guard !isLoadingToApply, !isApplyPaused, !isInstalling, let range = toApply.first,
            range.entries.isEmpty
        else { return nil }
        isLoadingToApply = true
        let first = max(range.first, applied.next)
        let last = min(range.last, first.advanced(by: settings.loadToApplyEntriesMax - 1))
        return first...last
    }

    mutating func takeLoadedToApply(_ entries: [Entry]) {
        isLoadingToApply = false
        guard !isInstalling, let range = toApply.first, range.entries.isEmpty else { return }
        guard let last = entries.last, entries.first?.index == applied.next else {
            halted = .missingEntry(applied.next)
            return
        }
        toApply.removeFirst()
        if last.index < range.last {
            toApply.prepend(
                CommittedRange(first: last.index.next, last: range.last, entries: [])
            )
        }
        toApply.prepend(
            CommittedRange(first: applied.next, last: last.index, entries: entries)
        )
    }
}

/// Whether a replica gets on with applying.
struct ApplyWatch {
    /// What the driver says of the disks.
    var isDiskBlocked = false
    var isReportedBlocked = false
    private var applied: LogIndex = 0
    private var idleTicks = 0

    /// Ticks with something to apply are counted for as long as nothing is.
    mutating func tick(applied: LogIndex, hasMore: Bool) {
        idleTicks = hasMore && applied == self.applied ? idleTicks + 1 : 0
        self.applied = applied
    }

    func isBlocked(timeoutTicks: Int) -> Bool { isDiskBlocked || idleTicks >= timeoutTicks }
}
