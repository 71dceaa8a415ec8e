package import AgentCore
package import Ledger
package import SQLiteSupport
import Synchronization

/// A running store agent, which connects its core (on its own thread) to the cluster and to the tills.
///
/// A till's request is answered only when its changes are durable.
package final class AgentService<Codec: FactCodec>: TillService {
    typealias Core = AgentLoop<Codec>.Core

    package let location: LocationID
    package let settings: AgentSettings
    let loop: AgentLoop<Codec>
    let cluster: any ClusterConnection
    private let tills: PendingTillReplies
    private let effects: AsyncStream<AgentEffect>
    private let feed = Mutex<UInt64>(0)
    /// How often the agent checks that the cluster is reachable, and which cluster it is.
    private let findEvery: Duration

    /// Starts an agent, which answers tills immediately and talks to the cluster while `serve` runs.
    ///
    ///
    /// - Parameters:
    ///   - rows: The agent's database.
    ///   - codec: The encoding and hashing of facts.
    ///   - cluster: The connection to the cluster.
    ///   - settings: The policy, timeouts and limits.
    ///   - takesOver: Whether a new database may take the store from another agent.
    ///   - findEvery: How often to check that the cluster is reachable, and which cluster it is.
    /// - Throws: Any failure to read the database.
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

    /// Talks to the cluster until the task is cancelled or the database fails.
    ///
    /// Call this only once.
    /// - Throws: The database's failure.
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
                        // Cancel the old feed now. Otherwise it would share a slow link with the new feed until its
                        // next message.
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

    /// Stops the agent, which makes `serve` return.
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

    /// Periodically checks whether the cluster is reachable, and which cluster it is.
    private func keepFinding() async {
        while !Task.isCancelled {
            do {
                loop.post(.connected(to: try await cluster.find()))
            } catch {
                loop.post(.disconnected)
            }
            // Jitter spreads out the agents that lost the cluster together. After a cancelled sleep, the loop's
            // condition ends it.
            try? await Task.sleep(for: findEvery * Double.random(in: 0.5...1.5))
        }
    }

    // MARK: Till requests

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

    /// Passes the store's current catalogue entry to the core.
    package func describe(_ location: Location) { loop.post(.described(location)) }

    /// Runs a read on the core, between two commits.
    func query<Value: Sendable>(
        _ body: @escaping @Sendable (inout Core) throws(DatabaseError) -> Value
    ) async throws(AgentStopped) -> Value {
        let result = await withCheckedContinuation {
            (continuation: CheckedContinuation<Result<Value, AgentStopped>, Never>) in
            loop.post(
                AgentLoop<Codec>.Query(
                    run: { core throws(DatabaseError) in
                        do throws(DatabaseError) {
                            let value = try body(&core)
                            continuation.resume(returning: .success(core.renames.presenting(value)))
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

    /// Runs each step of a scan as a separate query, so that till requests are served between the steps.
    func scan<Value>(
        from value: Value,
        after name: String? = nil,
        by step:
            @escaping @Sendable (inout Core, inout AgentScan<Value>) throws(DatabaseError) -> Void
    ) async throws(AgentStopped) -> Value {
        var scan = AgentScan(from: value, after: name)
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

    /// Registers a reply callback and returns its ticket, or fails the callback and returns nil if the agent has
    /// stopped.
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

    /// Fails all pending and future replies with `AgentStopped`.
    func close() {
        let waiting = state.withLock { state in
            state.isClosed = true
            defer { state.waiting = [:] }
            return state.waiting
        }
        for waiter in waiting.values { waiter(.failure(AgentStopped())) }
    }
}
