import Raft

/// The number of microseconds by which a wall clock is ahead of this node's monotonic clock.
public typealias ClockOffset = Int64

/// Compares the members' wall clocks, to find an *agreed time* that no minority of wrong clocks can move.
///
/// The node queries each peer's time every second. The peer read its clock at some moment between query and reply, so
/// its offset is known as a range as wide as the round trip.
///
/// A time is agreed while more than half of the voters that report a time are within ``tolerance`` of it. The median
/// clock is then a correct one, however wrong the others are. Peers of an older release report no time, and are
/// ignored. A node with no other clock to compare uses its own, but accepts a jump only after it has lasted for
/// ``stepTimeout``.
public struct ClockComparison {
    /// The largest difference at which two clocks still agree.
    public static let tolerance: ClockOffset = 1_000_000
    /// How long a jump of the clock must last before a node with no other clock to compare accepts it.
    static let stepTimeout: UInt64 = 60_000_000_000
    /// How long a new leader waits for peers to report their time before it decides without them.
    static let silenceTimeout: UInt64 = 5_000_000_000
    /// The age at which a peer's clock reading is discarded, because monotonic clocks drift apart.
    static let answerAgeMax: UInt64 = 600_000_000_000

    /// The result of comparing the members' clocks.
    public struct Verdict: Equatable, Sendable {
        /// The offset of the agreed time, or nil if no time is agreed.
        var shared: ClockOffset?
        /// Whether this node's own clock shows the agreed time.
        var isOwnShared = false
        /// The members whose clocks are wrong, sorted by name.
        public var wrong: [WrongClock] = []
        /// Whether enough voters have reported their time, but no majority of them agrees.
        public var isDisputed = false
        /// While the time is disputed, the offset of the clock that is furthest ahead.
        var latest: ClockOffset?
    }

    private struct Reading {
        var node: NodeID
        var requestedAt: NodeInstant
        var offset: ClosedRange<ClockOffset>
    }

    private let id: NodeID
    private var members: [NodeID] = []
    private var voters: [NodeID] = []
    private var readings: [Reading] = []
    private var bornAt: NodeInstant?
    private var requestedAt: NodeInstant?
    /// The term in which this node leads and when it began to; nil if it is not the leader.
    private var lead: (term: Term, since: NodeInstant)?

    private var confirmedTerm: Term?
    private var arePeersSilent = false

    private var wrongSince: NodeInstant?
    private var successorChosenAt: NodeInstant?

    private var own: ClockOffset = 0
    /// When this node's wall clock last jumped; older readings are suspect, as all clocks may have been set together.
    private var setAt = NodeInstant(nanoseconds: 0)
    /// The offset of the last trusted time, which ignores a jump of this node's clock until the jump has lasted.
    private var steady: ClockOffset?
    private var step: (offset: ClockOffset, since: NodeInstant)?

    private(set) var verdict = Verdict()
    /// This node's clock offset when `verdict` was computed; nil if the verdict must be recomputed.
    private var judged: ClockOffset?

    init(id: NodeID) { self.id = id }

    // MARK: - Querying peers

    /// Returns whether it is time to query the peers' clocks again.
    ///
    /// Queries go out every second, or every 100 ms while no quorum has replied since this node's clock jumped. They go
    /// out at once after such a jump, and when this node becomes leader.
    func isDue(leadingIn term: Term?, now: NodeInstant) -> Bool {
        if let term, term != lead?.term { return true }
        guard let requestedAt, requestedAt >= setAt else { return true }
        let pause: UInt64 = isQuorum { $0.requestedAt >= setAt } ? 1_000_000_000 : 100_000_000
        return now.nanoseconds(since: requestedAt) >= pause
    }

    /// Starts a round of clock queries, and returns the peers to query.
    mutating func beginQuery(
        _ configuration: Configuration,
        leadingIn term: Term?,
        now: NodeInstant
    ) -> [NodeID] {
        requestedAt = now
        if term != lead?.term { lead = term.map { ($0, now) } }
        members = configuration.members
        voters = members.filter(configuration.isVoter)
        readings.removeAll {
            !members.contains($0.node) || now.nanoseconds(since: $0.requestedAt) > Self.answerAgeMax
        }
        judged = nil
        return members.filter { $0 != id }
    }

    /// Records that a peer's clock showed `wall` at some moment between `requestedAt` and `now`.
    mutating func record(
        from peer: NodeID,
        wall: UInt64,
        requestedAt: NodeInstant,
        now: NodeInstant
    ) {
        // Ignore a reply to a query that was sent before this node restarted.
        guard let bornAt, requestedAt >= bornAt, requestedAt <= now, members.contains(peer) else {
            return
        }
        let answer = Reading(
            node: peer,
            requestedAt: requestedAt,
            offset: Self.offset(wall, now)...Self.offset(wall, requestedAt)
        )
        if let slot = readings.firstIndex(where: { $0.node == peer }) {
            guard readings[slot].requestedAt < requestedAt else { return }
            readings[slot] = answer
        } else {
            readings.append(answer)
        }
        judged = nil
    }

    /// Returns a voter with a correct clock to transfer leadership to, if this node's clock is wrong.
    ///
    /// The clock must have been wrong for three seconds, because when all clocks are set together, each node sees its
    /// own jump first. A successor is chosen at most once a minute, because writes wait during a transfer.
    mutating func successor(now: NodeInstant) -> NodeID? {
        let isWrong = !verdict.isDisputed && verdict.wrong.contains { $0.node == id }
        wrongSince = isWrong ? wrongSince ?? now : nil
        guard let wrongSince, now.nanoseconds(since: wrongSince) >= 3_000_000_000,
            successorChosenAt.map({ now.nanoseconds(since: $0) >= 60_000_000_000 }) ?? true
        else { return nil }
        let successor = readings.first { peer in
            peer.node != id && voters.contains(peer.node)
                && now.nanoseconds(since: peer.requestedAt) < 2_000_000_000
                && !verdict.wrong.contains { $0.node == peer.node }
        }
        if successor != nil { successorChosenAt = now }
        return successor?.node
    }

    // MARK: - Finding the agreed time

    /// Returns the agreed wall time in microseconds, or nil if no time is agreed.
    mutating func time(wall: UInt64, now: NodeInstant) -> UInt64? {
        let shown = Self.offset(wall, now)
        if bornAt == nil {
            bornAt = now
        } else if abs(shown - own) > Self.tolerance {
            setAt = now
        }
        own = shown
        watchSteps(now)
        // Recompute the verdict after new readings, or when this node's clock has moved by more than 10 ms.
        if judged.map({ abs($0 - own) > 10_000 }) ?? true {
            judged = own
            verdict = judge(now)
            // If the node loses its peers, it continues from the last agreed time instead of jumping back to an older
            // one.
            steady = verdict.shared ?? steady
        }
        guard let shared = verdict.isOwnShared ? own : verdict.shared else { return nil }
        return UInt64(max(0, Self.microseconds(now) + shared))
    }

    /// Returns the time at which a new log starts while no time is agreed: that of the clock that is furthest ahead.
    ///
    /// A log that started too early would jump forward once a majority agrees, expiring holds and stored answers. A log
    /// that is ahead just slows down until real time catches up. Also, a clock that has lost its time usually shows the
    /// past.
    func beginning(wall: UInt64, now: NodeInstant) -> UInt64 {
        guard let latest = verdict.latest else { return wall }
        return max(wall, UInt64(max(0, Self.microseconds(now) + latest)))
    }

    private var hasQuorum: Bool { isQuorum { _ in true } }

    private func isQuorum(_ isMeant: (Reading) -> Bool) -> Bool {
        let known = readings.count { voters.contains($0.node) && isMeant($0) } + 1
        return !voters.isEmpty && 2 * known > voters.count
    }

    /// Returns whether this leader may use the verdict, which requires a quorum's clock readings since it became
    /// leader.
    ///
    /// Earlier readings may predate a change of all clocks, and after a restart of all nodes the leader knows only the
    /// log's last time. Stamping entries from either would make the log's time jump a moment later, and expire the
    /// holds taken in between. Peers that never reply run the first protocol version, and are waited for only once.
    mutating func isConfirmed(now: NodeInstant) -> Bool {
        guard let lead else { return false }
        if confirmedTerm == lead.term { return true }
        let timeout = !readings.isEmpty ? Self.silenceTimeout : arePeersSilent ? 0 : 1_000_000_000
        let hasQuorum = isQuorum { $0.requestedAt >= lead.since }
        guard hasQuorum || now.nanoseconds(since: lead.since) >= timeout else { return false }
        arePeersSilent = readings.isEmpty
        confirmedTerm = lead.term
        return true
    }

    private func judge(_ now: NodeInstant) -> Verdict {
        let silence = lead.map { now.nanoseconds(since: $0.since) } ?? 0
        guard hasQuorum || silence >= Self.silenceTimeout else { return Verdict() }
        let peers = readings.filter { voters.contains($0.node) }.map(\.offset)
        guard !peers.isEmpty else { return judgeAlone() }
        let clocks = peers + [own...own]
        // Of two middle clocks choose the earlier, because the log's time can catch up but never go back.
        let middle = (clocks.count - 1) / 2
        let low = clocks.map(\.lowerBound).sorted()[middle]
        let high = clocks.map(\.upperBound).sorted()[middle]
        func difference(_ clock: ClosedRange<ClockOffset>) -> ClockOffset {
            if clock.lowerBound > high + Self.tolerance { return clock.lowerBound - high }
            if clock.upperBound < low - Self.tolerance { return clock.upperBound - low }
            return 0
        }
        var verdict = Verdict()
        let agreeing = clocks.count { difference($0) == 0 }
        verdict.isDisputed = 2 * agreeing <= clocks.count
        verdict.isOwnShared = !verdict.isDisputed && difference(own...own) == 0
        if verdict.isDisputed {
            verdict.latest = clocks.map(\.lowerBound).max()
        } else {
            verdict.shared = min(max(own, low), high)
        }
        var members = readings.map { peer in
            WrongClock(node: peer.node, microsecondsAhead: difference(peer.offset))
        }
        members.append(WrongClock(node: id, microsecondsAhead: difference(own...own)))
        verdict.wrong = members.filter { $0.microsecondsAhead != 0 }
            .sorted { $0.node < $1.node }
        return verdict
    }

    private func judgeAlone() -> Verdict {
        let shared = steady ?? own
        let isSteady = abs(own - shared) <= Self.tolerance
        let step = WrongClock(node: id, microsecondsAhead: own - shared)
        return Verdict(
            shared: shared,
            isOwnShared: isSteady,
            wrong: isSteady ? [] : [step]
        )
    }

    private mutating func watchSteps(_ now: NodeInstant) {
        guard let steady, abs(own - steady) > Self.tolerance else {
            self.steady = own
            self.step = nil
            return
        }
        guard let step, abs(own - step.offset) <= Self.tolerance else {
            self.step = (own, now)
            return
        }
        guard now.nanoseconds(since: step.since) >= Self.stepTimeout else { return }
        self.steady = own
        self.step = nil
        judged = nil
    }

    private static func offset(_ wall: UInt64, _ now: NodeInstant) -> ClockOffset {
        // Cap the value, so that sums of offsets can't overflow whatever time a peer reports.
        ClockOffset(min(wall, 1 << 60)) - microseconds(now)
    }

    private static func microseconds(_ now: NodeInstant) -> ClockOffset {
        ClockOffset(min(now.nanoseconds / 1_000, 1 << 60))
    }
}
