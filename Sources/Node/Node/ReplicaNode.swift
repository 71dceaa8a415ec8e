package import Access
package import Ledger
package import NIOCore
package import NodeInterface
package import Raft
package import Replica
import Synchronization

/// A running node's thread-safe interface to the HTTP and gRPC services, which hands all work to the node's loop.
///
/// Calls made on the node's own event loop, where its gRPC connections live, join the next turn without a thread hop.
/// Calls from other threads are queued, and one wake-up delivers them all.
package final class ReplicaNode: LedgerNode {
    package let eventLoop: any EventLoop
    let loop: NIOLoopBound<NodeLoop>
    let shared: SharedNodeState
    let database: NodeDatabase
    private let ports: @Sendable () -> PortStatus

    init(
        eventLoop: any EventLoop,
        loop: NodeLoop,
        shared: SharedNodeState,
        database: NodeDatabase,
        ports: @escaping @Sendable () -> PortStatus
    ) {
        self.eventLoop = eventLoop
        self.loop = NIOLoopBound(loop, eventLoop: eventLoop)
        self.shared = shared
        self.database = database
        self.ports = ports
    }

    package var status: NodeStatus {
        var status = shared.status()
        status.ports = ports()
        return status
    }

    /// The granted roles, for ports that enforce access control.
    package var access: GrantTable { shared.access }
    package var connectionCapacities: ConnectionCapacities { shared.connectionCapacities }
    package var metrics: NodeMetrics { shared.metrics() }
    package var measures: MeasureDirectory { shared.measures }
    package var publishedSettings: LedgerSettings { shared.settings }

    package func submit(
        _ requests: [Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        let version = FeatureVersion(active: shared.featureVersion.load(ordering: .relaxed))
        // The leader of a ledger from an old release raises its version within moments, and the client retries.
        guard version >= .oldestWritten else {
            for index in requests.indices { completion(index, .noLeader) }
            return
        }
        // A creator's time zone is only a default, and agents repeat their source's health, so neither may stop a
        // request during an upgrade.
        let requests =
            version < .fourthRelease
            ? requests.map(\.withoutLocalTime.withoutSourceHealth) : requests
        if version < .newest, requests.contains(where: { $0.command.featureVersion > version }) {
            return require(.newest, deadline: deadline) { [self] failure in
                guard let failure else {
                    return submit(requests, options, deadline: deadline, completion)
                }
                for index in requests.indices { completion(index, failure) }
            }
        }
        submit(requests, options, deadline: deadline, completion)
    }

    private func submit(
        _ requests: [Request],
        _ options: SubmitOptions,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        guard requests.contains(where: { !$0.command.returnedTo.isEmpty }) else {
            return commit(requests, options, deadline: deadline, completion)
        }
        attachDocuments(to: requests, deadline: deadline) { [self] _, result in
            switch result {
            case .success(let requests):
                commit(requests, options, deadline: deadline, completion)
            case .failure(let failure):
                for index in requests.indices { completion(index, .unreadable(failure)) }
            }
        }
    }

    private func commit(
        _ requests: [Request],
        _ options: SubmitOptions,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        let call = EncodedCall(requests, options)
        let measures = shared.measures
        let finish: @Sendable (Int, SubmitResult) -> Void = { index, result in
            let renames = measures.renames
            guard !measures.isEmpty || !renames.isEmpty, case .answered(let answer) = result else {
                return completion(index, result)
            }
            completion(index, .answered(measures.labelling(answer.withPresentSKUs(renames))))
        }
        // Keep the order, so that a session's next message can't overtake a long one that was encoded off the loop.
        onLoop(inOrder: true) { [self] loop in
            guard loop.oldRequests.areAbsent(from: requests) else {
                return commitUnlessOld(requests, options, deadline: deadline, finish)
            }
            propose(call, of: requests, on: loop, deadline: deadline, finish)
        }
    }

    /// Hands the encoded requests to the core, and recalls allotments for those that need them.
    func propose(
        _ call: EncodedCall,
        of requests: [Request],
        on loop: NodeLoop,
        deadline: NIODeadline,
        _ finish: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        // The zones of the ledger and its locations can be read only on the loop.
        let call =
            requests.contains(where: \.command.usesLocalTime)
            ? EncodedCall(requests.map(loop.addingLocalTime), call.options) : call
        loop.writes.submit(call, deadline: deadline) { index, result in
            if case .answered(let answer) = result, !answer.levelsToRecall.isEmpty {
                loop.recalls.recall(
                    for: loop.addingLocalTime(to: requests[index]),
                    after: answer,
                    deadline: deadline
                ) {
                    finish(index, $0)
                }
            } else if case .answered(let answer) = result, requests[index].command.configuresNodes {
                // The leader's answer can reach a follower before the entry is applied there. The follower would then
                // refuse a new token, or accept a revoked one, in the caller's next request.
                loop.reads.whenApplied(answer.position, deadline: deadline) { failure in
                    finish(index, failure == nil ? .answered(answer) : .unknown)
                }
            } else {
                finish(index, SubmitResult(result))
            }
        }
    }

    package func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    ) {
        let bytes = request.entry.count
        onLoop { [self] loop in
            guard loop.reads.dryRunBytes + bytes <= loop.limits.dryRunBytesMax else {
                return completion(.failure(.overloaded))
            }
            loop.reads.dryRunBytes += bytes
            dryRun(request.withCurrentFlags, deadline: deadline) { [self] result in
                self.loop.value.reads.dryRunBytes -= bytes
                let measures = shared.measures
                completion(result.map { measures.labelling($0.withPresentSKUs(measures.renames)) })
            }
        }
    }

    private func dryRun(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    ) {
        onLoop { loop in
            loop.reads.whenReadable(.linearizable, deadline: deadline) { failure in
                if let failure { return completion(.failure(failure)) }
                self.repeatOldAnswers(to: [request], deadline: deadline) { _, result in
                    completion(
                        result.map { answer in
                            var answer = answer
                            answer.validated = true
                            return answer
                        }
                    )
                } new: { _ in
                    self.dryRunNew(request, deadline: deadline, completion: completion)
                }
            }
        }
    }

    private func dryRunNew(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    ) {
        attachDocuments(to: [request], deadline: deadline) { loop, result in
            switch result {
            case .success(let whole):
                let request = loop.addingLocalTime(to: whole[0])
                loop.reads.validate(request, deadline: deadline, completion)
            case .failure(let failure): completion(.failure(failure))
            }
        }
    }

    package func answerHeartbeat(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Answer?) -> Void
    ) {
        onLoop { loop in
            let confirm = { loop.reads.whenReadable(.linearizable, deadline: $0, $1) }
            loop.heartbeats.confirmations.request(until: deadline, by: confirm) { failure in
                completion(failure == nil ? loop.heartbeats.answer(request) : nil)
            }
        }
    }

    package func items(
        _ skus: [SKU],
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ItemView?]>, ReadFailure>) -> Void
    ) {
        onLoop { loop in
            loop.reads.whenScheduled(toRead: consistency, deadline: deadline) { failure in
                if let failure { return completion(.failure(failure)) }
                let skus = skus.withFirstSKUs(loop.shared.measures.renames)
                loop.reads.readItems(skus, deadline: deadline) { completion(consistency.check($0)) }
            }
        }
    }

    package func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? {
        shared.itemsInView(skus)
    }

    package func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp? {
        shared.stamp(ifUnchanged: skus, since: earlier)
    }

    package func stamp(ifCatalogueUnchangedSince earlier: Position) -> ReadStamp? {
        shared.stamp(ifCatalogueUnchangedSince: earlier)
    }

    package func knowsLocation(_ id: LocationID) -> Bool { shared.knows(id) }

    package func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void
    ) {
        let measures = shared.measures
        let finish: @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void = {
            completion($0.map(measures.renames.presenting))
        }
        onLoop { loop in
            loop.reads.whenScheduled(toRead: consistency, deadline: deadline) { failure in
                let found =
                    failure.map { .failure($0) } ?? consistency.check(loop.reads.find(lookup))
                guard case .success(let read) = found, read.value == nil, let name = lookup.retired,
                    loop.horizon.microseconds > 0
                else { return finish(found) }
                self.findRetired(
                    name,
                    by: loop.horizon,
                    read.stamp,
                    consistency,
                    deadline: deadline,
                    finish
                )
            }
        }
    }

    package func runBackgroundTask(_ work: @escaping @Sendable () -> Void) {
        onLoop { $0.reads.runBackgroundTask(work) }
    }

    package func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    ) {
        onLoop { loop in loop.admin.submit(request, deadline: deadline, completion) }
    }

    package func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        onLoop { loop in
            let query = { loop.statusQueries.leaderStatus(deadline: $0, $1) }
            loop.statusQueries.leaderQueries.request(until: deadline, by: query, completion)
        }
    }

    package func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        onLoop { loop in loop.statusQueries.status(of: node, deadline: deadline, completion) }
    }

    package func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    ) {
        onLoop { [self] loop in
            if let position {
                return loop.writeBack.digests.wait(for: position, deadline: deadline, completion)
            }
            // Only one digest is computed at a time. A second boundary would stall the database writer and still get no
            // digest, so wait for the running digest and try again.
            if let earlier = loop.writeBack.digests.inFlight.last {
                return loop.writeBack.digests.wait(for: earlier, deadline: deadline) {
                    [self] result in
                    if case .failure(.read) = result { return completion(result) }
                    eventLoop.execute { [self] in
                        digest(at: nil, deadline: deadline, completion: completion)
                    }
                }
            }
            loop.writes.submitBoundary(deadline: deadline) { position in
                guard let position else { return completion(.failure(.read(.noQuorum))) }
                loop.writeBack.digests.wait(for: position, deadline: deadline, completion)
            }
        }
    }

    /// Transfers leadership to another node if this node leads, and waits for the transfer to end.
    ///
    /// A node calls this before it stops, to spare its clients an election timeout without a leader.
    package func handOverLeadership(within limit: TimeAmount) async {
        let deadline = NIODeadline.now() + limit
        guard status.role == .leader else { return }
        let result = await withCheckedContinuation { continuation in
            administer(.transferLeadership(to: nil), deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
        guard case .transferring = result else { return }
        while NIODeadline.now() < deadline {
            let status = status
            let hasEnded =
                status.role == .leader ? status.transferTarget == nil : status.leader != nil
            if hasEnded { return }
            try? await Task.sleep(for: .milliseconds(5))
        }
    }

    /// Stops the node permanently: fails all pending requests, and closes the database and the log cleanly.
    package func shutdown() async {
        await withCheckedContinuation { continuation in
            onLoop { loop in loop.stop { continuation.resume() } }
        }
    }

    /// Runs `work` on the node's loop: at once if called there, and otherwise in a batch with other threads' work.
    ///
    /// With `inOrder`, `work` runs before anything that this thread later submits to the event loop, even if another
    /// thread has added to the inbox but hasn't woken the loop yet.
    func onLoop(inOrder: Bool = false, _ work: @escaping @Sendable (NodeLoop) -> Void) {
        if eventLoop.inEventLoop {
            work(loop.value)
        } else if shared.inbox.add(work) || inOrder {
            eventLoop.execute { [shared, loop] in
                for work in shared.inbox.takeAll() {
                    work(loop.value)
                }
            }
        }
    }
}

/// A queue of work from other threads for the node's loop, which needs only one wake-up per batch.
final class Inbox: Sendable {
    private let waiting = Mutex<[@Sendable (NodeLoop) -> Void]>([])

    /// Queues `work`, and returns true if the caller must wake the loop.
    func add(_ work: @escaping @Sendable (NodeLoop) -> Void) -> Bool {
        waiting.withLock { waiting in
            waiting.append(work)
            return waiting.count == 1
        }
    }

    func takeAll() -> [@Sendable (NodeLoop) -> Void] {
        waiting.withLock { waiting in
            let taken = waiting
            waiting = []
            return taken
        }
    }
}

extension Command {
    /// Whether the command changes what nodes use for every request, where callers can't choose a consistency.
    fileprivate var configuresNodes: Bool {
        switch self {
        case .setAccess, .setSettings: true
        default: false
        }
    }
}
