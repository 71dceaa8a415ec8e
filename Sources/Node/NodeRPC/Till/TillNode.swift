package import AgentCore
package import Ledger
package import NIOCore
package import NodeInterface
package import Raft
import ServiceLifecycle
import Synchronization

/// Presents a store's agent as a `LedgerNode`, so that a till can use the same gRPC API for both.
///
/// The agent itself answers commands about its store, even while offline. Other commands are forwarded to the cluster,
/// or refused while the cluster is unreachable. Reads show the agent's mirror with its pending changes, and have no
/// staleness bound.
package final class TillNode: LedgerNode, Service {
    /// Sends a request to the cluster, with a timeout.
    package typealias Forward = @Sendable (Request, Duration) async -> SubmitResult
    typealias Job = @Sendable () async -> Void

    package let eventLoop: any EventLoop
    /// The measured items of the agent's mirror, as of the last result that was sent to a till.
    package let measures = MeasureDirectory()
    let tillService: any TillService
    let forward: Forward
    let id: NodeID
    private let jobs: AsyncStream<Job>
    private let sink: AsyncStream<Job>.Continuation
    private let waiting = Atomic<Int>(0)
    private let lastStatus = Mutex<AgentStatus?>(nil)

    /// The maximum number of concurrent jobs; further requests are answered with `OVERLOADED`.
    private static let jobsMax = 4_096

    /// Wraps an agent's `TillService`; completions run on `eventLoop`.
    package init(
        tillService: any TillService,
        on eventLoop: any EventLoop,
        forward: @escaping Forward
    ) {
        self.tillService = tillService
        self.eventLoop = eventLoop
        // The cluster answers the agent's connection with first SKUs.
        self.forward = { request, timeout in
            let result = await forward(request, timeout)
            guard case .answered(let answer) = result else { return result }
            return .answered(answer.withPresentSKUs(tillService.renames))
        }
        id = NodeID(tillService.location.text) ?? "store"
        (jobs, sink) = AsyncStream.makeStream()
    }

    /// Runs queued jobs until the process shuts down.
    package func run() async throws {
        await withGracefulShutdownHandler {
            await withDiscardingTaskGroup { group in
                for await job in jobs {
                    group.addTask { await job() }
                }
                // Cancel the remaining jobs: local ones finish quickly, but forwarded ones could wait long for the
                // cluster.
                group.cancelAll()
            }
        } onGracefulShutdown: {
            self.sink.finish()
        }
    }

    /// Queues a job, or returns false if too many are running or the service has stopped.
    func begin(_ job: @escaping Job) -> Bool { reserveSlot() && beginInReservedSlot(job) }

    /// Reserves a slot for a later job, or returns false if none is free.
    func reserveSlot() -> Bool {
        guard waiting.add(1, ordering: .relaxed).newValue <= Self.jobsMax else {
            waiting.subtract(1, ordering: .relaxed)
            return false
        }
        return true
    }

    /// Queues a job in a reserved slot, or returns false if the service has stopped; either way the slot is released.
    func beginInReservedSlot(_ job: @escaping Job) -> Bool {
        let result = sink.yield { [self] in
            await job()
            waiting.subtract(1, ordering: .relaxed)
        }
        guard case .enqueued = result else {
            waiting.subtract(1, ordering: .relaxed)
            return false
        }
        return true
    }

    /// Runs a completion on the event loop, once the directory has every item that its result can mention.
    func complete(_ completion: @escaping @Sendable () -> Void) {
        eventLoop.execute { [self] in
            measures.replace(with: tillService.measuredItems)
            completion()
        }
    }

    /// Caches the agent's status for the synchronous `status` property.
    func remember(_ status: AgentStatus) { lastStatus.withLock { $0 = status } }

    /// A node status built from the agent's last cached status.
    package var status: NodeStatus {
        let agent = lastStatus.withLock { $0 }
        let position = agent?.head.mirror?.position ?? Position(0)
        return NodeStatus(
            id: id,
            role: .follower,
            term: 0,
            leader: nil,
            commit: position,
            applied: position,
            stored: position,
            logFirst: Position(0),
            logLast: position,
            staleness: nil,
            isReady: agent?.head.mirror != nil,
            writeRefusal: nil,
            members: []
        )
    }

    /// No samples, because the agent serves its own metrics over HTTP.
    package var metrics: NodeMetrics { NodeMetrics(samples: [], histograms: []) }

    /// Always true, which tells the authorizer that local commands stay in this store and the cluster checks the rest.
    package var isStoreAgent: Bool { true }

    /// The error text for a request that needs the cluster while the store is offline.
    package var noLeaderReason: String? {
        "the cluster can't be reached from this store now, and only the cluster can answer this request"
    }

    /// Returns the agent's own status, or nil for any other node.
    package func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        eventLoop.execute { [self] in completion(node == id ? status : nil) }
    }
}
