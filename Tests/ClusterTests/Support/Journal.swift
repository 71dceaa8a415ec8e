import Histories
import Ledger
import LedgerClient
import Synchronization
import TestSupport

/// The record of all client calls to a test cluster, with their outcomes and their start and end times.
final class Journal: Sendable {
    /// The times at which a request was sent and answered.
    struct Answered: Sendable {
        let askedAt: ContinuousClock.Instant
        let answeredAt: ContinuousClock.Instant
    }

    private struct Content {
        var history = HistoryRecorder()
        var answered: [Answered] = []
        /// The ids of all reservations that clients have requested.
        var reservations: [ReservationID] = []
    }

    private let content = Mutex(Content())
    private let closed = Atomic(false)
    private let start = ContinuousClock.now

    /// Whether the load is over, so that the clients should stop.
    var isClosed: Bool { closed.load(ordering: .relaxed) }

    func close() { closed.store(true, ordering: .relaxed) }

    /// The history of calls that has been recorded so far.
    var history: HistoryRecorder { content.withLock { $0.history } }

    /// The number of requests that have been answered.
    var answeredCount: Int { content.withLock { $0.answered.count } }

    /// Returns the earliest answer to a request that was sent after `moment`, if there is one yet.
    func firstAnswer(askedAfter moment: ContinuousClock.Instant) -> Answered? {
        content.withLock { content in
            content.answered.filter { $0.askedAt > moment }
                .min { $0.answeredAt < $1.answeredAt }
        }
    }

    /// Returns the longest gap between answers from `start` to `end`, including the gaps at both ends.
    func longestPause(
        from start: ContinuousClock.Instant,
        to end: ContinuousClock.Instant
    ) -> Duration {
        let answered = content.withLock { content in
            content.answered.map(\.answeredAt).filter { (start...end).contains($0) }
        }
        let moments = [start] + answered.sorted() + [end]
        return zip(moments, moments.dropFirst()).map { $1 - $0 }.max() ?? .zero
    }

    /// Returns a random reservation that a client has requested, or nil if there is none yet.
    func anyReservation(using random: inout SplitMix) -> ReservationID? {
        content.withLock { $0.reservations.randomElement(using: &random) }
    }

    /// The ids of all reservations that clients have requested.
    var reservations: [ReservationID] { content.withLock { $0.reservations } }

    // MARK: - Calls

    /// Sends a command with a new request id, and records its outcome.
    func send(
        _ command: Command,
        by client: Int,
        through sender: any CommandSender
    ) async -> CallOutcome {
        let request = Request(id: .mint(), actor: sender.actor, command: command)
        let askedAt = ContinuousClock.now
        let call = invoke(client, .command(request))
        let outcome: CallOutcome
        do throws(EstoqueError) {
            outcome = .answered(try await sender.send(request, timeout: nil))
        } catch {
            outcome = CallOutcome(error)
        }
        complete(call, outcome)
        if case .answered = outcome {
            let answered = Answered(askedAt: askedAt, answeredAt: .now)
            content.withLock { $0.answered.append(answered) }
        }
        return outcome
    }

    /// Records the start of a call.
    ///
    /// Call this before sending the request.
    func invoke(_ client: Int, _ operation: HistoryOperation) -> CallID {
        content.withLock { content in
            if case .command(let request) = operation, case .reserve(let reserve) = request.command
            {
                content.reservations.append(reserve.reservation)
            }
            return content.history.invoke(client: client, operation, at: now)
        }
    }

    /// Records the end of a call.
    ///
    /// Call this after its outcome is known.
    func complete(_ call: CallID, _ outcome: CallOutcome) {
        content.withLock { $0.history.complete(call, outcome, at: now) }
    }

    private var now: HistoryInstant {
        let (seconds, attoseconds) = (ContinuousClock.now - start).components
        return HistoryInstant(
            nanoseconds: UInt64(seconds) * 1_000_000_000 + UInt64(attoseconds / 1_000_000_000)
        )
    }
}

extension CallOutcome {
    /// Classifies a failed command as refused, of unknown outcome, or certainly not applied.
    init(_ error: EstoqueError) {
        self =
            if let answer = error.refused { .answered(answer) } else if error.isOutcomeUnknown {
                .unknown
            } else { .notApplied }
    }
}

extension Journal {
    /// Waits until `count` more requests have been answered.
    func waitForAnswers(_ count: Int) async throws {
        let goal = answeredCount + count
        try await eventually("\(count) more answers", within: .seconds(60)) {
            answeredCount >= goal
        }
    }

    /// Waits for the answer to a request that was sent after `moment`, and prints how long that took.
    func noteFirstAnswer(after moment: ContinuousClock.Instant, _ what: String) async throws {
        let first = try await eventually("an answer after \(what)", within: .seconds(60)) {
            firstAnswer(askedAfter: moment)
        }
        print("\(what): the first acknowledged write after \(first.answeredAt - moment)")
    }
}
