import LedgerQueries
import NIOCore
import NIOPosix
import NodeInterface
import Synchronization

/// Caches the database's summary of the stores for `/metrics`.
///
/// Concurrent callers share one query, and the database is queried at most once in each interval. A caller that has
/// waited for the timeout gets the previous summary, if there is one.
final class StoreSummaryCache: Sendable {
    private struct State {
        var summary: StoreSummary?
        var requestedAt: NIODeadline?
        /// The callers that are waiting for the query in flight.
        var waiting: [CheckedContinuation<StoreSummary?, Never>] = []
        var isRefreshing = false
    }

    private let queries: (any LedgerQueryService)?
    private let interval: TimeAmount
    private let timeout: TimeAmount
    private let state = Mutex(State())

    init(node: any LedgerNode, interval: TimeAmount, timeout: TimeAmount) {
        queries = node as? any LedgerQueryService
        self.interval = interval
        self.timeout = timeout
    }

    /// Returns the summary of the stores, or nil if the database couldn't be read.
    func summary() async -> StoreSummary? {
        guard let queries else { return nil }
        return await withCheckedContinuation { continuation in
            let now = NIODeadline.now()
            let (cached, mustRefresh) = state.withLock { state -> (StoreSummary??, Bool) in
                let age = state.requestedAt.map { now - $0 }
                if let age, age < interval, !state.isRefreshing {
                    return (.some(state.summary), false)
                }
                if state.isRefreshing, let age, age >= timeout {
                    return (.some(state.summary), false)
                }
                state.waiting.append(continuation)
                guard !state.isRefreshing else { return (nil, false) }
                state.isRefreshing = true
                state.requestedAt = now
                return (nil, true)
            }
            if let cached { continuation.resume(returning: cached) }
            if mustRefresh { refresh(queries, now + timeout) }
        }
    }

    private func refresh(_ queries: any LedgerQueryService, _ deadline: NIODeadline) {
        queries.storeSummary(deadline: deadline) { [self] result in
            release { state in
                state.summary = try? result.get().value
                state.isRefreshing = false
            }
        }
        // Releases the callers at the deadline, in case the reader threads stay busy.
        MultiThreadedEventLoopGroup.singleton.any().scheduleTask(deadline: deadline) { [self] in
            release { _ in }
        }
    }

    private func release(_ change: (inout State) -> Void) {
        let (waiting, summary) = state.withLock { state in
            change(&state)
            defer { state.waiting = [] }
            return (state.waiting, state.summary)
        }
        for continuation in waiting { continuation.resume(returning: summary) }
    }
}
