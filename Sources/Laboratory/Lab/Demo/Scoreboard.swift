import Synchronization

/// The counters and events that the demo shows while it runs.
struct Score: Sendable {
    /// The kinds of shop activity that are counted.
    enum Kind: Int, CaseIterable, Sendable {
        case held, confirmed, fulfilled, released, abandoned, sold, refused, delivered
    }

    /// A node's state as its HTTP reader last saw it.
    enum Reading: Equatable, Sendable {
        case none
        /// The node is the leader, and the demo reads only from followers.
        case leads
        /// The staleness bound that the node reported, or nil if it reported none.
        case staleness(milliseconds: Int?)
        case down
    }

    var counts = [Int](repeating: 0, count: Kind.allCases.count)
    var acknowledged = 0
    /// The number of answers that were replays, because the first answer was lost and the request was retried.
    var replayed = 0
    var reads = 0
    var readings: [Reading]
    /// The greatest staleness bound that a follower reported, in milliseconds.
    var stalenessMax = 0
    var leader: Int?
    var term: UInt64 = 0
    /// The nodes that the demo has killed and not yet restarted.
    var killed: Set<Int> = []
    /// The event messages that the screen hasn't shown yet.
    var events: [String] = []
    /// Descriptions of unexpected failures, any of which fails the demo.
    var problems: [String] = []
    /// The scores of the stores that have an agent.
    var stores: [StoreScore] = []
    var lastAnswer = ContinuousClock.now
    /// The longest time without an answer to any till since the leader was killed.
    var longestPause = Duration.zero

    subscript(kind: Kind) -> Int { counts[kind.rawValue] }
}

/// Holds the demo's `Score`, which many tasks update and the screen reads.
final class Scoreboard: Sendable {
    private let score: Mutex<Score>
    private let opened = Mutex(ContinuousClock.now)
    private let over = Atomic(false)
    private let isSlow = Atomic(false)

    /// The longest pause between a till's customers once the shops have slowed down.
    private static let slowPause = Duration.seconds(30)

    init(nodes: Int) {
        score = Mutex(Score(readings: Array(repeating: .none, count: nodes)))
    }

    /// Whether the shops should close.
    var isOver: Bool { over.load(ordering: .relaxed) }

    /// Starts the demo's clock.
    func open() { opened.withLock { $0 = .now } }

    /// Signals all tasks that the shops are closing.
    func end() { over.store(true, ordering: .relaxed) }

    /// Makes customers rare, so that today's sales don't dwarf the history while a person explores the demo.
    func slowDown() { isSlow.store(true, ordering: .relaxed) }

    /// Sleeps until a till's next customer comes, or until the demo ends.
    func waitForCustomer(atMost limit: Duration, _ random: inout some RandomNumberGenerator) async {
        let limit = isSlow.load(ordering: .relaxed) ? Self.slowPause : limit
        await pause(for: limit * Double.random(in: 0.2...1, using: &random))
    }

    /// The time since the shops opened.
    var elapsed: Duration { opened.withLock { $0.duration(to: .now) } }

    var current: Score { score.withLock { $0 } }

    /// Returns the current score and clears its events, so that each event is shown once.
    func take() -> Score {
        score.withLock { score in
            defer { score.events = [] }
            return score
        }
    }

    func change(_ body: (inout Score) -> Void) { score.withLock { body(&$0) } }

    /// Updates the score of a store that has an agent.
    func changeStore(_ index: Int, _ body: (inout StoreScore) -> Void) {
        score.withLock { body(&$0.stores[index]) }
    }

    func count(_ kind: Score.Kind) {
        score.withLock { $0.counts[kind.rawValue] += 1 }
    }

    /// Counts an acknowledged command, and updates the longest pause between answers.
    func answered(isReplay: Bool) {
        let now = ContinuousClock.now
        score.withLock { score in
            score.acknowledged += 1
            if isReplay { score.replayed += 1 }
            // Once customers are rare, a pause says nothing about the cluster.
            guard !isSlow.load(ordering: .relaxed) else { return }
            score.longestPause = max(score.longestPause, score.lastAnswer.duration(to: now))
            score.lastAnswer = now
        }
    }

    /// Restarts the measurement of the longest pause between answers.
    func watchPauses() {
        score.withLock { score in
            score.lastAnswer = .now
            score.longestPause = .zero
        }
    }

    /// Adds a timestamped event to the demo's output.
    func announce(_ event: String) {
        let line = "\(DemoText.clock(elapsed))  \(event)"
        score.withLock { $0.events.append(line) }
    }

    /// Reports an unexpected failure, which makes the demo fail.
    func reportProblem(_ problem: String) {
        score.withLock { score in
            score.problems.append(problem)
            score.events.append("\(DemoText.clock(elapsed))  \(problem)")
        }
    }

    /// Sleeps for `duration` or until the demo ends, and returns true if it has ended.
    @discardableResult
    func pause(for duration: Duration) async -> Bool {
        let deadline = ContinuousClock.now + duration
        while !isOver, !Task.isCancelled {
            let rest = ContinuousClock.now.duration(to: deadline)
            guard rest > .zero else { break }
            try? await Task.sleep(for: min(rest, .milliseconds(50)))
        }
        return isOver || Task.isCancelled
    }
}
