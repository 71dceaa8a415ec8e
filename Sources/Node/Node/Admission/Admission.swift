import DequeModule
import NIOCore
import NodeInterface

/// Decides when a submission goes into the log, so that a sale never finds much work of others before it.
///
/// A short one goes at once. The others go in the order of their arrival, while the log has less than a window of them to
/// answer: each may be harmless, but a thousand shops that book their deliveries at the same hour are not. A long one
/// then goes piece by piece, through the ``BulkLane``. What the same actor submits later stays behind.
final class Admission {
    typealias HandIn = ([[UInt8]], NIODeadline, @escaping SubmittedCall.Completion) -> Void

    static let shortBytes = 4 << 10
    static let windowBytes = BulkLane.longBytes

    private let lane: BulkLane
    private let bytesMax: Int
    private let now: () -> NIODeadline
    private var waiting = Deque<SubmittedCall>()
    private var actors = WaitingActors()
    private var waitingBytes = 0
    private var unansweredBytes = 0
    /// Since those who wait began to: whether a short one has gone past them, and whether one has found no leader.
    private var (isShared, isLeaderless) = (false, false)
    private var isStoredSinceAdmission = false

    init(bytesMax: Int, laneBytesMax: Int, now: @escaping () -> NIODeadline = NIODeadline.now) {
        lane = BulkLane(bytesMax: laneBytesMax, now: now)
        self.bytesMax = bytesMax
        self.now = now
    }

    /// False for a submission that the caller hands in by itself, now; the others wait for ``advance(isStoreBehind:handIn:)``.
    func takes(_ submitted: SubmittedCall) -> Bool {
        guard submitted.weight >= Self.shortBytes || actors.mayInclude(submitted.actor) else {
            isShared = true
            return lane.takes(submitted)
        }
        guard waitingBytes + Self.room(for: submitted) <= bytesMax else {
            submitted.refuse(.overloaded)
            return true
        }
        if waiting.isEmpty { (isShared, isLeaderless) = (false, false) }
        waitingBytes += Self.room(for: submitted)
        actors.insert(submitted.actor)
        waiting.append(submitted)
        return true
    }

    /// For a node that takes no writes: what it has in its window may stay unanswered for as long.
    func refuseWaiting(_ result: SubmitResult) {
        while !waiting.isEmpty { takeFirst().refuse(result) }
    }

    /// The database has committed.
    func stored() {
        isStoredSinceAdmission = true
        lane.stored()
    }

    /// Hands in what there is room for.
    ///
    /// A database that is behind gets one window for each of its commits, so that those who go past aren't braked.
    /// Where nobody does, the brake is the better: it slows callers evenly.
    func advance(isStoreBehind: Bool, handIn: HandIn) {
        // Or each window would wait for a leader in its turn.
        if isLeaderless { refuseWaiting(.noLeader) }
        let isPaused = isShared && isStoreBehind && !isStoredSinceAdmission
        while let deadline = waiting.first?.deadline {
            guard deadline > now() else {
                takeFirst().refuse(.overloaded)
                continue
            }
            guard !isPaused, unansweredBytes < Self.windowBytes else { break }
            let first = takeFirst()
            guard !lane.takes(first) else { continue }
            isStoredSinceAdmission = false
            handIn(first.entries, deadline, counted(first))
        }
        if lane.isDue(isStoreBehind: isStoreBehind) { lane.advance(handIn: handIn) }
    }

    /// A call that waits takes memory beside its bytes, however few these are.
    private static func room(for submitted: SubmittedCall) -> Int {
        max(submitted.bytes, shortBytes)
    }

    private func takeFirst() -> SubmittedCall {
        let first = waiting.removeFirst()
        waitingBytes -= Self.room(for: first)
        actors.remove(first.actor)
        return first
    }

    /// Its completion; until that is called, each entry counts with an equal share of the weight.
    ///
    /// Surcharges are left out: with them distant nodes would confirm only some 200 carts in a round trip.
    private func counted(_ submitted: SubmittedCall) -> SubmittedCall.Completion {
        let (share, done) = (submitted.weight / max(submitted.entries.count, 1), submitted.done)
        unansweredBytes += share * submitted.entries.count
        return { [self] place, verdict in
            unansweredBytes -= share
            if case .result(.noLeader) = verdict { isLeaderless = true }
            done(place, verdict)
        }
    }
}
