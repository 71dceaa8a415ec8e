import Ledger
import NIOCore
import NetSupport
import NodeInterface
import Raft
import Replica

/// Submits write calls to the core, and delivers the results to the callers.
///
/// A call's completion runs exactly once for each of its commands.
final class PendingWrites {
    typealias Completion = (_ offset: Int, WriteResult<Answer>) -> Void

    private final class Call {
        let begunAt = SystemClock.monotonic()
        let completion: Completion
        /// The encoded size of a store's submission of facts; nil for any other call.
        let factBytes: Int?
        var hasStarted = false
        var isAnswered: [Bool]
        var unanswered: Int

        init(_ call: EncodedCall, _ completion: @escaping Completion) {
            self.completion = completion
            factBytes = call.isFacts ? call.entries[0].count : nil
            unanswered = call.entries.count
            isAnswered = Array(repeating: false, count: unanswered)
        }
    }

    /// The number of replies between checks of the time budget: enough to amortize the check, few enough for huge
    /// answers.
    private static let repliesPerStep = 16

    private unowned let node: NodeLoop
    /// Replies have their own time budget, because encoding an answer can cost more than applying its entry.
    private lazy var replies = node.makeGroup()
    private var calls: [SubmitToken: Call] = [:]
    private var lastToken: UInt64 = 0
    private var counts = RequestCounts()
    private var facts = FactCounts()

    init(_ node: NodeLoop) { self.node = node }

    var samples: [NodeMetrics.Sample] { counts.samples + facts.samples }
    var histograms: [NodeMetrics.Histogram] { [counts.histogram] }

    func submit(_ encoded: EncodedCall, deadline: NIODeadline, completion: @escaping Completion) {
        guard !encoded.entries.isEmpty else { return }
        if let refusal {
            for offset in encoded.entries.indices { completion(offset, WriteResult(refusal)) }
            return
        }
        lastToken += 1
        var write = Write(
            SubmitToken(rawValue: lastToken),
            commands: encoded.entries,
            deadline: node.instant(of: deadline)
        )
        write.priority = encoded.isFacts ? .bulk : encoded.options.priority
        write.streams = encoded.streams
        write.extraCost = encoded.extraCost
        write.startDeadline = encoded.options.startDeadline.map(node.instant)
        calls[write.token] = Call(encoded, completion)
        counts.submitted += UInt64(encoded.entries.count)
        if encoded.isFacts { facts.waiting += 1 }
        node.step(.submit(write))
    }

    /// Submits a request that the node itself issues.
    func submit(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping (SubmitResult) -> Void
    ) {
        submit(EncodedCall([request], SubmitOptions()), deadline: deadline) {
            completion(SubmitResult($1))
        }
    }

    /// Submits a boundary entry, at which all nodes compute a digest, and passes its position (or nil) to `done`.
    func submitBoundary(deadline: NIODeadline, _ done: @escaping (Position?) -> Void) {
        var entry: [UInt8] = []
        LedgerEntry(stamp: LogTime(microseconds: 0), content: .boundary(token: lastToken)).encode(
            into: &entry
        )
        submit(EncodedCall(entry: entry), deadline: deadline) { _, result in
            if case .applied(let index) = result {
                done(Position(index.rawValue))
            } else {
                done(nil)
            }
        }
    }

    /// The immediate refusal for every new write, or nil if this node can accept writes.
    var refusal: WriteRefusal? {
        if node.isStopped || node.reporter.isOutside { return .noLeader }
        return node.health.mustRefuseWrites ? .overloaded : nil
    }

    /// Refuses the queued writes while the node is blocked, because the writes in flight ahead of them may never
    /// finish.
    func refuseWaitingIfBlocked() {
        if let refusal { node.core.step(.refuseWaiting(refusal), now: SystemClock.monotonic()) }
    }

    func performEffects() {
        for token in node.effects.startedWrites {
            guard let call = calls[token], let bytes = call.factBytes else { continue }
            call.hasStarted = true
            facts.start(
                bytes: bytes,
                afterNanoseconds: SystemClock.monotonic().nanoseconds(since: call.begunAt)
            )
        }
        var verdicts = node.effects.verdicts[...]
        guard !verdicts.isEmpty else { return }
        replies.add { [node] in
            node.writes.reply(verdicts.prefix(Self.repliesPerStep))
            verdicts = verdicts.dropFirst(Self.repliesPerStep)
            return verdicts.isEmpty
        }
    }

    private func reply(_ verdicts: ArraySlice<WriteVerdict<Answer>>) {
        let now = SystemClock.monotonic()
        var last: (token: SubmitToken, call: Call)?
        for verdict in verdicts {
            guard !node.isStopped,
                let call = last?.token == verdict.token ? last?.call : calls[verdict.token]
            else { continue }
            last = (verdict.token, call)
            call.isAnswered[verdict.offset] = true
            call.unanswered -= 1
            if call.unanswered == 0 { calls[verdict.token] = nil }
            if let bytes = call.factBytes {
                facts.finish(bytes: bytes, hadStarted: call.hasStarted)
            }
            counts.count(verdict.result, afterNanoseconds: now.nanoseconds(since: call.begunAt))
            call.completion(verdict.offset, verdict.result)
        }
    }

    func failAll() {
        let waiting = calls.sorted { $0.key.rawValue < $1.key.rawValue }
        calls = [:]
        for (_, call) in waiting {
            for offset in call.isAnswered.indices where !call.isAnswered[offset] {
                call.completion(offset, .unknown)
            }
        }
    }
}

extension SubmitResult {
    init(_ result: WriteResult<Answer>) {
        switch result {
        case .answered(let answer): self = .answered(answer)
        case .noLeader: self = .noLeader
        case .overloaded: self = .overloaded
        // `.applied` occurs only for boundary entries, never for requests.
        case .applied, .unknown: self = .unknown
        }
    }
}
