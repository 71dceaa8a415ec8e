import Raft

/// By how many microseconds a wall clock is ahead of this node's monotonic clock.
public typealias ClockOffset = Int64

/// The members' wall clocks, as one node compares them.
///
/// A peer tells its time when it is asked. It did so at some moment between the question and the answer, so
/// that its offset is known as a range, which is as wide as the way there and back was long; it holds until
/// somebody sets that clock, which shows a second later.
///
/// A time counts while more than half of the voters that tell theirs show it, within ``tolerance``. The middle one
/// of all clocks is then a right one, however wrong the others are. Peers that tell nothing, since
/// they are of an earlier version, have no say. With nobody to compare itself with, a node goes by its
/// own clock, but a step that it makes must last for ``stepTimeout``.
public struct ClockComparison {
    /// Clocks that differ by no more agree.
    public static let tolerance: ClockOffset = 1_000_000
    /// For so long a lone clock must show its new time, until that is believed.
    static let stepTimeout: UInt64 = 60_000_000_000
    /// A leader hears of a majority; whoever hasn't told its time by then never will.
    static let silenceTimeout: UInt64 = 5_000_000_000
    /// Monotonic clocks drift apart, so that an answer grows too old to say much.
    static let answerAgeMax: UInt64 = 600_000_000_000

    /// What the clocks come to.
    public struct Verdict: Equatable, Sendable {
        /// The time that counts; nil where there is none.
        var shared: ClockOffset?
        /// Whether that is what this node's own clock shows.
        var isOwnShared = false
        /// By name.
        public var wrong: [WrongClock] = []
        /// Enough have told their time, and no majority agrees.
        public var isDisputed = false
        /// The latest clock of a dispute.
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
    /// The term in which this node leads, and since when; nil while it doesn't.
    private var lead: (term: Term, since: NodeInstant)?

    private var confirmedTerm: Term?
    private var arePeersSilent = false

    private var wrongSince: NodeInstant?
    private var successorChosenAt: NodeInstant?

    private var own: ClockOffset = 0
    /// When the own clock was last set; those of the others may have been set with it.
    private var setAt = NodeInstant(nanoseconds: 0)
    /// The time that counted last: the own clock without a step that hasn't lasted yet.
    private var steady: ClockOffset?
    private var step: (offset: ClockOffset, since: NodeInstant)?

    private(set) var verdict = Verdict()
    /// The own clock as it was judged; nil when there is news.
    private var judged: ClockOffset?

    init(id: NodeID) { self.id = id }

    // MARK: - Asking

    /// Whether to ask again: each second, far more often while too few have told their time since the own
    /// clock was set, and at once when that has happened or this node has begun to lead.
    func isDue(leadingIn term: Term?, now: NodeInstant) -> Bool {
        if let term, term != lead?.term { return true }
        guard let requestedAt, requestedAt >= setAt else { return true }
        let pause: UInt64 = isQuorum { $0.requestedAt >= setAt } ? 1_000_000_000 : 100_000_000
        return now.nanoseconds(since: requestedAt) >= pause
    }

    /// The peers to be asked now.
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

    /// A peer's clock showed `wall` at some moment since it was asked.
    mutating func record(
        from peer: NodeID,
        wall: UInt64,
        requestedAt: NodeInstant,
        now: NodeInstant
    ) {
        // An answer that an earlier life of this node asked for says nothing to this one.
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

    /// The voter that should lead in this node's place, since its clock is right and this one's is wrong.
    ///
    /// Nobody at once: when all clocks are set together, each node sees its own move first. And nobody
    /// twice in a minute, for writes wait while leadership is on its way.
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

    // MARK: - Judging

    /// The wall time that counts now, in microseconds; nil when there is none.
    mutating func time(wall: UInt64, now: NodeInstant) -> UInt64? {
        let shown = Self.offset(wall, now)
        if bornAt == nil {
            bornAt = now
        } else if abs(shown - own) > Self.tolerance {
            setAt = now
        }
        own = shown
        watchSteps(now)
        // Who is judged already is judged again when its clock moved against the others.
        if judged.map({ abs($0 - own) > 10_000 }) ?? true {
            judged = own
            verdict = judge(now)
            // Left alone, it goes on from what a majority showed, and doesn't leap back to before a step of all clocks.
            steady = verdict.shared ?? steady
        }
        guard let shared = verdict.isOwnShared ? own : verdict.shared else { return nil }
        return UInt64(max(0, Self.microseconds(now) + shared))
    }

    /// Where a new log begins while no time counts: by the latest clock.
    ///
    /// A log that began too early would leap once a majority agrees, and end what was held and forget what was answered
    /// until then. One that is ahead is caught up with, and clocks that have lost their time show the past.
    func beginning(wall: UInt64, now: NodeInstant) -> UInt64 {
        guard let latest = verdict.latest else { return wall }
        return max(wall, UInt64(max(0, Self.microseconds(now) + latest)))
    }

    private var hasQuorum: Bool { isQuorum { _ in true } }

    private func isQuorum(_ isMeant: (Reading) -> Bool) -> Bool {
        let known = readings.count { voters.contains($0.node) && isMeant($0) } + 1
        return !voters.isEmpty && 2 * known > voters.count
    }

    /// Whether a leader may go by the verdict: a quorum has told its time since this node leads.
    ///
    /// What it was told before may be of clocks that have been set since, all of them together. And when all nodes start
    /// together, it knows no more than where the log ended. Stamping by either, it would make the log's time leap a
    /// moment later, and end the holds that were taken in between. Peers that tell nothing are of the first version, and
    /// are waited for only once.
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
        // Of two in the middle the earlier one: time can be caught up with, and never taken back.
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
        // Whatever a peer says, sums of offsets don't overflow.
        ClockOffset(min(wall, 1 << 60)) - microseconds(now)
    }

    private static func microseconds(_ now: NodeInstant) -> ClockOffset {
        ClockOffset(min(now.nanoseconds / 1_000, 1 << 60))
    }
}
