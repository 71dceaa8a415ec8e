import GRPCWire
import Ledger
import LedgerAPI
import NIOCore

/// The deadline of one attempt at one node, and how it may be extended while an answer is arriving.
struct AttemptTime: Sendable {
    var deadline: NIODeadline
    var deadlineExtension: GRPCDeadlineExtension
}

/// Tries one node after another until one answers or the call's deadline passes.
///
/// Reads and commands are retried until they are answered. A command keeps its request id, so the ledger applies it
/// only once. A call that isn't idempotent stops at the first attempt that may have had an effect.
struct Failover: Sendable {
    let nodes: NodeDirectory
    private(set) var options: ClientOptions

    /// A copy with three times the attempt timeout, for calls that may be queued even at a healthy node.
    var patient: Failover {
        var patient = self
        patient.options.attemptTimeout *= 3
        return patient
    }

    /// The longest silence tolerated while an attempt runs past its deadline.
    ///
    /// It is shorter than an attempt, so that data received just before the call doesn't delay failover from a dead
    /// node.
    private var overtimeSilenceMax: TimeAmount {
        TimeAmount(min(options.attemptTimeout / 2, .seconds(1)))
    }

    /// The stage at which an attempt may abandon a node that is found to be silent, before its timeout.
    private enum Leaving {
        case never, beforeSending, anyTime
    }

    /// The result of one attempt.
    enum Attempt<Value: Sendable>: Sendable {
        case done(Value)
        case failed(Problem)
    }

    /// The combined result of a call in which no attempt succeeded.
    struct Failure: Error {
        var problem: Problem
        /// Whether any of the attempts may have been applied.
        var isOutcomeUnknown = false
        private var attempts = 0

        init(problem: Problem) { self.problem = problem }

        /// Records the problem of another failed attempt.
        mutating func add(_ problem: Problem, isOutOfTime: Bool) {
            attempts += 1
            if problem.leavesOutcomeUnknown { isOutcomeUnknown = true }
            // Keeps the earlier problem, which is more informative than a last attempt that ran out of time.
            if isOutOfTime, problem.reason == .unreachable, attempts > 1 { return }
            self.problem = problem
        }
    }

    /// Runs attempts until one succeeds, the error is final or time runs out; `only` pins them to one node.
    ///
    /// Unless `isRepeatable` is set, an attempt with an unknown outcome is the last. While the outcome is still known,
    /// no attempt starts with less than `lastAttemptMin` left. Streams get no ``FailureDetector``, because silence is
    /// normal for them.
    func run<Value: Sendable>(
        timeout: Duration?,
        at only: NodeAddress? = nil,
        isRepeatable: Bool = true,
        isStream: Bool = false,
        _ attempt: (NodeLink, AttemptTime) async -> Attempt<Value>
    ) async throws(Failure) -> Value {
        let timeout = timeout ?? options.timeout
        let deadline = NIODeadline.now() + TimeAmount(timeout)
        let attemptMin = min(options.lastAttemptMin, isRepeatable ? timeout / 4 : timeout)
        var backoff = Backoff(options)
        var random = SystemRandomNumberGenerator()
        var failure = Failure(problem: .neverSent)
        let pinned = only.flatMap(nodes.node(at:))
        if only != nil, pinned == nil {
            failure.problem = .unreachable("the client already knows the maximum number of nodes")
            throw failure
        }
        var node = pinned ?? nodes.preferred
        while true {
            if Task.isCancelled {
                failure.problem = .cancelled
                throw failure
            }
            let problem: Problem
            let leaving: Leaving =
                pinned != nil ? .never : isRepeatable && !isStream ? .anyTime : .beforeSending
            switch await run(attempt, at: node, leaving, by: deadline) {
            case .done(let value):
                // A stream ends long after it started, and other calls may have chosen a better node since.
                if pinned == nil, !isStream { nodes.prefer(node) }
                return value
            case .failed(let reported): problem = reported
            }
            failure.add(problem, isOutOfTime: .now() >= deadline)
            if !isRepeatable, failure.isOutcomeUnknown { throw failure }
            switch RetryDecision(problem) {
            case .final: throw failure
            case _ where pinned != nil: break
            case .elsewhere: node = nodes.node(after: node)
            case .later: break
            }
            let requestedDelay = problem.retryDelay.map {
                Duration.milliseconds(Int64(clamping: $0.rawValue))
            }
            let rest = backoff.next(atLeast: requestedDelay, using: &random)
            let needed = failure.isOutcomeUnknown ? rest : rest + attemptMin
            guard NIODeadline.now() + TimeAmount(needed) < deadline else { throw failure }
            if rest > .zero {
                do {
                    try await Task.sleep(for: rest)
                } catch {
                    failure.problem = .cancelled
                    throw failure
                }
            }
        }
    }

    private func run<Value: Sendable>(
        _ attempt: (NodeLink, AttemptTime) async -> Attempt<Value>,
        at node: Int,
        _ leaving: Leaving,
        by deadline: NIODeadline
    ) async -> Attempt<Value> {
        do {
            let link = try await nodes.link(to: node, by: deadline, mayMoveOn: leaving != .never)
            let time = AttemptTime(
                deadline: min(deadline, .now() + TimeAmount(options.attemptTimeout)),
                deadlineExtension: GRPCDeadlineExtension(
                    silenceMax: overtimeSilenceMax,
                    end: options.waitsForArrivingAnswer ? .distantFuture : deadline
                )
            )
            guard leaving == .anyTime else { return await attempt(link, time) }
            if link.callers.enter(), let detector = nodes.detector(at: node) {
                Task { await detector.watch(over: link) }
            }
            defer { link.callers.leave() }
            return await attempt(link, time)
        } catch {
            return .failed(error)
        }
    }
}
