import Ledger
import LedgerDatabase
import LedgerMachine
import NIOCore
import NodeInterface
import Replica
import SQLiteSupport

/// Recalls allotments from stores when a request lacks stock; `LedgerRules+Recall.swift` describes the protocol.
///
/// A request that waits for a recall isn't in any queue, so later requests can overtake it.
final class Recalls {
    private unowned let node: NodeLoop
    var waiters = RecallWaiters()

    init(_ node: NodeLoop) { self.node = node }

    /// Recalls the allotments named in a provisional answer, and resubmits the request until it gets a final answer.
    ///
    /// After `expiry`, the request is submitted one last time, and decided with the units that are available then.
    func recall(
        for request: Request,
        after answer: Answer,
        until expiry: NIODeadline? = nil,
        deadline: NIODeadline,
        completion: @escaping (SubmitResult) -> Void
    ) {
        let begun = NIODeadline.now()
        let timeout = TimeAmount.milliseconds(node.limits.recallMilliseconds)
        // Wait for at most 3/4 of the remaining time, so that a caller with a short deadline still gets its refusal.
        let expiry =
            expiry ?? begun + min(timeout, .nanoseconds((deadline - begun).nanoseconds / 4 * 3))
        // A follower may receive the answer before it has applied the entry, so wait for that position first.
        node.reads.whenReadable(.session(minPosition: answer.position), deadline: expiry) {
            [self] failure in
            let found = node.reads.stamped { () throws(DatabaseError) in
                try unchanged(answer.levelsToRecall)
            }
            guard !node.isStopped, case .success(let levels) = found else {
                return completion(.noLeader)
            }
            let waiter = RecallWaiters.Waiter(levels: Set(levels.value.keys), expiry: expiry) {
                [self] unanswered in
                // Disconnect a store only if it had at least half the timeout, and this node wasn't behind.
                if failure == nil, (.now() - begun) * 2 >= timeout {
                    for store in Set(unanswered.map(\.location)).sorted() {
                        node.storeLinks.disconnect(store)
                    }
                }
                var request = request
                request.skipsRecall = .now() >= expiry
                node.writes.submit(request, deadline: deadline) { [self] result in
                    guard case .answered(let next) = result, !next.levelsToRecall.isEmpty else {
                        return completion(result)
                    }
                    recall(
                        for: request,
                        after: next,
                        until: expiry,
                        deadline: deadline,
                        completion: completion
                    )
                }
            }
            let new = waiters.add(waiter)
            submitRecalls(levels.value.filter { new.contains($0.key) }, deadline: deadline)
            resumeRecalls()
        }
    }

    /// Resubmits the requests whose recalls have finished or timed out.
    func resumeRecalls() {
        for waiter in waiters.takeReady() { waiter.resume(waiter.levels) }
    }

    func endOverdueRecalls() {
        guard !waiters.isEmpty else { return }
        waiters.expire(at: node.isStopped ? .distantFuture : .now())
        resumeRecalls()
    }

    /// Returns the stock levels that haven't changed on this node since the provisional answer.
    ///
    /// A level is skipped if this node is so far behind that it doesn't know the item or the location yet.
    private func unchanged(_ views: [LevelView]) throws(DatabaseError) -> [LevelKey: LevelView] {
        var levels: [LevelKey: LevelView] = [:]
        for view in views {
            guard let location = try node.core.machine.state.locationKey(view.location),
                let item = try node.core.machine.state.itemKey(view.sku)
            else { continue }
            let key = LevelKey(location: location, item: item)
            if try node.core.machine.state.level(key).version <= view.level.version {
                levels[key] = view
            }
        }
        return levels
    }

    /// Recalls each item's whole allotment, so that one recall serves every request that needs the item.
    private func submitRecalls(_ levels: [LevelKey: LevelView], deadline: NIODeadline) {
        for ofStore in Dictionary(grouping: levels.sorted { $0.key < $1.key }, by: \.key.location)
            .values
        {
            for start in stride(from: 0, to: ofStore.count, by: LedgerLimits.factLinesMax) {
                let chunk = ofStore[start...].prefix(LedgerLimits.factLinesMax)
                let lines = chunk.map {
                    ItemLine(sku: $0.value.sku, quantity: LedgerLimits.quantityMax)
                }
                let recall = RecallAllotment(location: ofStore[start].value.location, lines: lines)
                node.writes.submit(.ofCluster(.recallAllotment(recall)), deadline: deadline) {
                    [self] result in
                    if case .answered = result { return }
                    // The store may never see this recall, so wake the waiting requests to try again.
                    waiters.note(changed: chunk.map(\.key))
                    resumeRecalls()
                }
            }
        }
    }
}

extension Request {
    /// Returns a request that the node itself issues, with a random id and the actor `cluster`.
    static func ofCluster(_ command: Command) -> Request {
        Request(id: .random(), actor: Actor(unchecked: "cluster"), command: command)
    }
}
