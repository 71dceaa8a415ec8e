package import AgentCore
package import Ledger
package import SQLiteSupport
import Synchronization

/// The agent of a store as it runs: its core on a thread of its own, the cluster on the other side, and
/// what tills, the back office and pages call.
///
/// A call returns when what it did is on the disk.
package final class AgentService<Codec: FactCodec>: TillService {
    typealias Core = AgentLoop<Codec>.Core

    package let location: LocationID
    package let settings: AgentSettings
    private let loop: AgentLoop<Codec>
    let cluster: any ClusterConnection
    private let tills: PendingTillReplies
    private let effects: AsyncStream<AgentEffect>
    private let feed = Mutex<UInt64>(0)
    /// How often it is looked which cluster it is that answers.
    private let findEvery: Duration

    /// The agent whose rows these are; it answers tills at once, and talks with the cluster while
    /// `serve` runs.
    ///
    /// - Parameters:
    ///   - rows: Its file.
    ///   - codec: The form of facts.
    ///   - cluster: Its connection to the cluster.
    ///   - settings: How it behaves.
    ///   - takesOver: Whether a new database may take the store from another agent.
    ///   - findEvery: How often it is looked which cluster it is that answers.
    /// - Throws: What is wrong with the file.
    package init(
        rows: sending SQLiteAgentRows,
        codec: Codec,
        cluster: any ClusterConnection,
        settings: AgentSettings,
        takesOver: Bool = false,
        findEvery: Duration = .seconds(5)
    ) throws(DatabaseError) {
        var random = SystemRandomNumberGenerator()
        let core = try Core(
            rows: rows,
            codec: codec,
            settings: settings,
            takesOver: takesOver,
            seed: random.next(),
            clock: AgentClock.read()
        )
        location = core.head.location
        self.settings = settings
        self.cluster = cluster
        self.findEvery = findEvery
        let (effects, sink) = AsyncStream<AgentEffect>.makeStream()
        let tills = PendingTillReplies()
        self.effects = effects
        self.tills = tills
        loop = AgentLoop(
            onEffect: { effect in
                if case .answer(let ticket, let answer) = effect {
                    tills.answer(ticket, answer)
                } else {
                    sink.yield(effect)
                }
            },
            onEnd: {
                tills.close()
                sink.finish()
            }
        )
        loop.start(core)
    }

    /// Talks with the cluster until the task is cancelled, or the disk fails; to be called once.
    ///
    /// - Throws: The disk's failure.
    package func serve() async throws(AgentExit) {
        await withTaskCancellationHandler {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.keepFinding() }
                var following: Task<Void, Never>?
                for await effect in effects {
                    switch effect {
                    case .call(let call): group.addTask { await self.send(call) }
                    case .follow(after: let position):
                        let number = feed.withLock { number in
                            number += 1
                            return number
                        }
                        // Left to end with its next message, it would share a slow line with the new one.
                        following?.cancel()
                        let task = Task { await self.follow(after: position, number) }
                        following = task
                        group.addTask { await task.value }
                    case .redial: group.addTask { await self.cluster.redial() }
                    case .answer, .wake: break
                    }
                }
                feed.withLock { $0 += 1 }
                following?.cancel()
                group.cancelAll()
            }
        } onCancel: {
            loop.stop()
        }
        let end = loop.join()
        if case .failed = end { throw end }
    }

    /// Ends the agent: `serve` returns.
    package func stop() { loop.stop() }

    private func send(_ call: ClusterCall) async {
        let answer = await cluster.answer(call)
        loop.post(.answered(call: call.id, answer))
    }

    private func follow(after position: Position, _ number: UInt64) async {
        let reported = Mutex(position)
        let loss = await cluster.follow(after: position) { rows, through in
            guard self.feed.withLock({ $0 }) == number else { return false }
            let after = reported.withLock { reported in
                defer { reported = through }
                return reported
            }
            return self.loop.post(.changes(rows, after: after, through: through)) == .taken
        }
        guard feed.withLock({ $0 }) == number else { return }
        loop.post(.feedLost(loss))
    }

    /// Looks whether the cluster is there, and which one it is.
    private func keepFinding() async {
        while !Task.isCancelled {
            do {
                loop.post(.connected(to: try await cluster.find()))
            } catch {
                loop.post(.disconnected)
            }
            // Apart from other agents that lost the cluster together. Cancelled while it slept: the
            // loop's condition ends it.
            try? await Task.sleep(for: findEvery * Double.random(in: 0.5...1.5))
        }
    }

    // MARK: What tills call

    package func submit(
        _ request: TillRequest,
        reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
    ) {
        guard let ticket = tills.open(reply) else { return }
        switch loop.post(.till(ticket: ticket, request)) {
        case .taken: break
        case .full: tills.answer(ticket, .unavailable(.tooManyWaiting))
        case .ended: tills.close()
        }
    }

    /// Tells the agent what the catalogue says of its store.
    package func describe(_ location: Location) { loop.post(.described(location)) }

    /// Looks at the core, between two commits.
    func query<Value: Sendable>(
        _ body: @escaping @Sendable (inout Core) throws(DatabaseError) -> Value
    ) async throws(AgentStopped) -> Value {
        let result = await withCheckedContinuation {
            (continuation: CheckedContinuation<Result<Value, AgentStopped>, Never>) in
            loop.post(
                AgentLoop<Codec>.Query(
                    run: { core throws(DatabaseError) in
                        do throws(DatabaseError) {
                            continuation.resume(returning: .success(try body(&core)))
                        } catch {
                            continuation.resume(returning: .failure(AgentStopped()))
                            throw error
                        }
                    },
                    fail: { continuation.resume(returning: .failure(AgentStopped())) }
                )
            )
        }
        return try result.get()
    }

    /// Takes a look for each step, so that whatever has come meanwhile goes between them.
    func scan<Value>(
        from value: Value,
        by step:
            @escaping @Sendable (inout Core, inout AgentScan<Value>) throws(DatabaseError) -> Void
    ) async throws(AgentStopped) -> Value {
        var scan = AgentScan(from: value)
        while !scan.isDone {
            scan = try await query { [scan] core throws(DatabaseError) in
                var scan = scan
                try step(&core, &scan)
                return scan
            }
        }
        return scan.value
    }
}

/// The reply callbacks of till requests that are in flight, by ticket.
private final class PendingTillReplies: Sendable {
    typealias Waiter = @Sendable (Result<TillAnswer, AgentStopped>) -> Void

    private struct State: Sendable {
        var last: UInt64 = 0
        var waiting: [UInt64: Waiter] = [:]
        var isClosed = false
    }

    private let state = Mutex(State())

    /// A ticket for a till; nil: it was told that the agent has ended.
    func open(_ waiter: @escaping Waiter) -> UInt64? {
        let ticket = state.withLock { state -> UInt64? in
            guard !state.isClosed else { return nil }
            state.last += 1
            state.waiting[state.last] = waiter
            return state.last
        }
        if ticket == nil { waiter(.failure(AgentStopped())) }
        return ticket
    }

    func answer(_ ticket: UInt64, _ answer: TillAnswer) {
        let waiter = state.withLock { $0.waiting.removeValue(forKey: ticket) }
        waiter?(.success(answer))
    }

    /// Nobody is answered any more.
    func close() {
        let waiting = state.withLock { state in
            state.isClosed = true
            defer { state.waiting = [:] }
            return state.waiting
        }
        for waiter in waiting.values { waiter(.failure(AgentStopped())) }
    }
}

extension AgentClock {
    /// What the clocks of this machine say.
    static func read() -> AgentClock {
        let (wall, steady) = MachineClock.read()
        return AgentClock(
            wall: LogTime(microseconds: wall),
            steady: Milliseconds(steady)
        )
    }
}
