import AgentCore
import Ledger
import SQLiteSupport
import Threads

/// The thread that owns an agent's core: the disk is written here, and never on a thread of others.
///
/// Whatever came while it wrote is taken with the next commit: many tills are one write to the disk.
final class AgentLoop<Codec: FactCodec>: Sendable {
    typealias Core = AgentCore<SQLiteAgentRows, Codec>

    /// A read that runs on the core between two commits, or fails if the agent has stopped.
    struct Query: Sendable {
        let run: @Sendable (inout Core) throws(DatabaseError) -> Void
        let fail: @Sendable () -> Void
    }

    /// Inputs that may wait for the thread.
    static var inputsMax: Int { 20_000 }

    /// What waits for the thread.
    private struct Inbox: Sendable {
        var inputs: [AgentInput] = []
        var queries: [Query] = []
        var isStopping = false
        /// Why the thread has ended; nil: it runs.
        var end: AgentExit?

        var isEmpty: Bool { inputs.isEmpty && queries.isEmpty }
    }

    private let inbox = Monitor(Inbox())
    private let onEffect: @Sendable (AgentEffect) -> Void
    private let onEnd: @Sendable () -> Void

    init(
        onEffect: @escaping @Sendable (AgentEffect) -> Void,
        onEnd: @escaping @Sendable () -> Void
    ) {
        self.onEffect = onEffect
        self.onEnd = onEnd
    }

    /// Begins with a core that nobody else has.
    func start(_ core: sending Core) {
        let box = Handoff(core)
        PlatformThread(name: "agent") { [self] in
            let (end, queries) = run(box)
            // The core has gone by now, and its file is closed: whoever waits may do with it as they like.
            finish(end, queries)
        }
    }

    /// What becomes of something that is handed over.
    enum Posted: Equatable, Sendable {
        case taken
        /// More waits already than may.
        case full
        case ended
    }

    /// Hands an input over.
    @discardableResult
    func post(_ input: AgentInput) -> Posted {
        inbox.update { inbox in
            guard inbox.end == nil else { return .ended }
            guard inbox.inputs.count < Self.inputsMax else { return .full }
            inbox.inputs.append(input)
            return .taken
        }
    }

    /// Has a look at the core between two commits.
    func post(_ query: Query) {
        let end = inbox.update { inbox -> AgentExit? in
            if inbox.end == nil { inbox.queries.append(query) }
            return inbox.end
        }
        if end != nil { query.fail() }
    }

    /// Ends the thread after the tills that have come by now.
    func stop() {
        inbox.update { $0.isStopping = true }
    }

    /// Waits for the end of the thread.
    func join() -> AgentExit {
        inbox.wait { $0.end }
    }

    /// Works until it is to stop, or the disk fails; gives why, and who has seen nothing.
    private func run(_ box: Handoff<Core>) -> (end: AgentExit, queries: [Query]) {
        guard var core = box.take() else { return (.stopped, []) }
        var wake: Milliseconds?
        var queries: [Query] = []
        while true {
            let now = AgentClock.read().steady
            let pause = wake.map { wake in
                Duration.milliseconds(
                    Int64(clamping: wake.rawValue - min(wake.rawValue, now.rawValue))
                )
            }
            let taken = inbox.wait(timeout: pause) { inbox -> Inbox? in
                guard !inbox.isEmpty || inbox.isStopping else { return nil }
                var taken = inbox
                taken.inputs = inbox.inputs.takeTurn()
                inbox.queries = []
                return taken
            }
            do throws(DatabaseError) {
                queries = taken?.queries ?? []
                try turn(&core, taken?.inputs ?? [], &wake)
                while let query = queries.first {
                    queries.removeFirst()
                    try query.run(&core)
                }
            } catch {
                return (.failed(error), queries)
            }
            if taken?.isStopping == true { return (.stopped, []) }
        }
    }

    private func finish(_ end: AgentExit, _ queries: [Query]) {
        let late = inbox.update { inbox in
            let late = inbox.queries
            inbox = Inbox(isStopping: true, end: end)
            return late
        }
        for query in queries + late { query.fail() }
        onEnd()
    }

    private func turn(
        _ core: inout Core,
        _ inputs: [AgentInput],
        _ wake: inout Milliseconds?
    ) throws(DatabaseError) {
        var effects: [AgentEffect] = []
        try core.handle(inputs.isEmpty ? [.tick] : inputs, at: AgentClock.read(), into: &effects)
        wake = nil
        for effect in effects {
            if case .wake(at: let time) = effect {
                wake = time
            } else {
                onEffect(effect)
            }
        }
    }
}
