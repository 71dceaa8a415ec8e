import DequeModule
import Raft

/// Applies committed entries to the state machine, and delivers their answers.
extension ReplicaCore {
    /// Applies the committed entries that are in memory, unless the database lags too far behind.
    ///
    /// It applies at least one entry, and then continues until `isTimeUp`. The limit is a time and not a count because
    /// one entry can take a thousand times as long as another, and peers take a node for dead while it is busy.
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
            // An earlier turn or an installed snapshot may already cover the start of this range.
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

    /// Whether committed entries are ready to apply, in which case the driver should run another turn soon.
    public var hasMoreToApply: Bool {
        guard !isApplyPaused, !isInstalling, halted == nil, let range = toApply.first else {
            return false
        }
        return !range.entries.isEmpty
    }

    /// Reports to the Raft core when this node stops, or resumes, applying entries, so that it avoids leading
    /// meanwhile.
    mutating func watchApply() {
        applyWatch.tick(applied: applied, hasMore: !toApply.isEmpty)
        let isBlocked = applyWatch.isBlocked(timeoutTicks: 2 * settings.raft.electionTicks)
        guard isBlocked != applyWatch.isReportedBlocked else { return }
        applyWatch.isReportedBlocked = isBlocked
        stepRaft(.applyBlocked(isBlocked))
    }

    /// Extends the Raft timeouts after a long apply.
    ///
    /// All nodes apply an entry at about the same time, so a slower node stays silent for longer than this one did.
    mutating func allowForLongApply(now: NodeInstant) {
        guard let begun = applyBegunAt.take() else { return }
        let ticks = Int(now.nanoseconds(since: begun) / settings.tickNanoseconds)
        if ticks >= settings.raft.electionTicks / 2 { stepRaft(.othersBusy(ticks: ticks)) }
    }

    private mutating func apply(_ entries: [Entry], at offset: Int, isCongested: (NodeID) -> Bool) {
        let entry = entries[offset]
        precondition(entry.index == applied.next, "entries must be applied in order, without a gap")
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

    /// Answers the pending request that proposed this entry.
    ///
    /// A request whose entry was overwritten gets an unknown outcome, because another entry with the same request id
    /// may still commit. Its client retries.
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

    // MARK: - Loading entries from disk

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

/// Detects that a replica has stopped applying committed entries.
struct ApplyWatch {
    /// Whether the driver has reported that a disk problem blocks applying.
    var isDiskBlocked = false
    var isReportedBlocked = false
    private var applied: LogIndex = 0
    private var idleTicks = 0

    /// Counts the consecutive ticks in which entries were waiting and none was applied.
    mutating func tick(applied: LogIndex, hasMore: Bool) {
        idleTicks = hasMore && applied == self.applied ? idleTicks + 1 : 0
        self.applied = applied
    }

    func isBlocked(timeoutTicks: Int) -> Bool { isDiskBlocked || idleTicks >= timeoutTicks }
}
