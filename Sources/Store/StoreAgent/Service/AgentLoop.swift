import AgentCore
import Ledger
import SQLiteSupport
import Synchronization
import Threads

/// The thread that owns an agent's core, and the only one that writes its database.
///
/// All inputs that arrive during one commit share the next, so one sync serves many till requests.
final class AgentLoop<Codec: FactCodec>: Sendable {
    typealias Core = AgentCore<SQLiteAgentRows, Codec>

    /// A read that runs on the core between two commits, or fails if the agent has stopped.
    struct Query: Sendable {
        let run: @Sendable (inout Core) throws(DatabaseError) -> Void
        let fail: @Sendable () -> Void
    }

    /// The maximum number of queued inputs.
    static var inputsMax: Int { 20_000 }

    /// The work that is queued for the thread.
    private struct Inbox: Sendable {
        var inputs: [AgentInput] = []
        var queries: [Query] = []
        var isStopping = false
        /// The reason why the thread has exited, or nil while it runs.
        var end: AgentExit?

        var isEmpty: Bool { inputs.isEmpty && queries.isEmpty }
    }

    /// The core's measures and renames as of its last turn, for other threads.
    let measures = Mutex(Measures())
    let renames = Mutex(Renames())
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

    /// Starts the thread, which takes sole ownership of the core.
    func start(_ core: sending Core) {
        publishItems(of: core)
        let box = Handoff(core)
        PlatformThread(name: "agent") { [self] in
            let (end, queries) = run(box)
            // The core is released and its file is closed by now, so whoever waits for the exit may use the file.
            finish(end, queries)
        }
    }

    /// The result of posting an input to the thread.
    enum Posted: Equatable, Sendable {
        case taken
        /// The queue of inputs is full.
        case full
        case ended
    }

    /// Queues an input for the next turn.
    @discardableResult
    func post(_ input: AgentInput) -> Posted {
        inbox.update { inbox in
            guard inbox.end == nil else { return .ended }
            guard inbox.inputs.count < Self.inputsMax else { return .full }
            inbox.inputs.append(input)
            return .taken
        }
    }

    /// Queues a read that runs on the core between two commits.
    func post(_ query: Query) {
        let end = inbox.update { inbox -> AgentExit? in
            if inbox.end == nil { inbox.queries.append(query) }
            return inbox.end
        }
        if end != nil { query.fail() }
    }

    /// Stops the thread after it has answered the till requests that are already queued.
    func stop() {
        inbox.update { $0.isStopping = true }
    }

    /// Waits for the thread to exit.
    func join() -> AgentExit {
        inbox.wait { $0.end }
    }

    /// Runs turns until it is stopped or the disk fails, and returns the reason and the queries that didn't run.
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

    private func publishItems(of core: borrowing Core) {
        let (currentMeasures, currentRenames) = (core.measures, core.renames)
        measures.withLock { $0 = currentMeasures }
        renames.withLock { $0 = currentRenames }
    }

    private func turn(
        _ core: inout Core,
        _ inputs: [AgentInput],
        _ wake: inout Milliseconds?
    ) throws(DatabaseError) {
        var effects: [AgentEffect] = []
        try core.handle(inputs.isEmpty ? [.tick] : inputs, at: AgentClock.read(), into: &effects)
        publishItems(of: core)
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
