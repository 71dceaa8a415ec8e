import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Synchronization

/// Follows the change stream across nodes.
///
/// When a stream ends, it resumes at the next node after the last position received.
/// A node that sends nothing for `idleTimeout` counts as failed, because a healthy node reports its position every
/// second.
struct WatchFollower: Sendable {
    /// Receives journal rows and the position to resume after, and returns whether the stream should continue.
    typealias Take = @Sendable ([JournalEntry], Position) -> Bool
    /// Streams changes from one node, until the stream ends or `Take` returns false.
    typealias Stream = @Sendable (NodeAddress, Position?, @escaping Take) async throws -> Void

    private struct Progress {
        var position: Position?
        var lastSeenAt = ContinuousClock.now
        /// The number of streams that have failed since `lastSeenAt`.
        var failures = 0
        var left: Int?
    }

    /// The progress that the streaming task shares with the task that detects idle streams.
    private final class Shared: Sendable {
        let value: Mutex<Progress>
        init(_ progress: Progress) { value = Mutex(progress) }
    }

    private let progress: Shared
    private let shows: @Sendable ([JournalEntry]) -> Void
    private let counts: @Sendable (JournalEntry) -> Bool
    private let notes: @Sendable (String) -> Void
    /// The time without a message after which the follower moves to the next node.
    var idleTimeout = Duration.seconds(5)
    /// Returns the time since the last byte from a node.
    ///
    /// On a slow link, one message may take longer than `idleTimeout` while bytes still arrive.
    var linkIdleTime: @Sendable (NodeAddress) async -> Duration? = { _ in nil }
    /// Fetches a node's current position, for a watch that starts now.
    ///
    /// The stream itself reports its position only after a second, and changes would be missed if it broke before that.
    var positionNow: @Sendable (NodeAddress) async -> Position? = { _ in nil }

    /// Creates a follower that starts after `position`, and stops after `limit` rows for which `counts` is true.
    init(
        after position: Position?,
        limit: Int?,
        shows: @escaping @Sendable ([JournalEntry]) -> Void,
        counts: @escaping @Sendable (JournalEntry) -> Bool,
        notes: @escaping @Sendable (String) -> Void
    ) {
        progress = Shared(Progress(position: position, left: limit))
        self.shows = shows
        self.counts = counts
        self.notes = notes
    }

    /// Follows changes until the limit is reached.
    ///
    /// Throws once every node has failed and nothing has arrived for `timeout`.
    func follow(
        _ nodes: [NodeAddress],
        timeout: Duration,
        _ stream: @escaping Stream
    ) async throws {
        var turn = 0
        while true {
            let node = nodes[turn % nodes.count]
            let failure = await attempt(node, stream)
            if progress.value.withLock({ $0.left == 0 }) { return }
            try Task.checkCancellation()
            let error = failure as? EstoqueError
            // The requested changes are too old, and no other node retains them any longer.
            if let error, error.reason == .notKept { throw error }
            let isHopeless = progress.value.withLock { progress in
                // Don't count a stale node as failed: without a quorum, it may be the only node left.
                if error?.reason != .stale { progress.failures += 1 }
                return progress.failures >= nodes.count
                    && .now - progress.lastSeenAt > max(timeout, idleTimeout)
            }
            if let failure, isHopeless { throw failure }
            if let failure { notes("\(node): \(failure); trying the next node") }
            turn += 1
            try await Task.sleep(for: .milliseconds(turn % nodes.count == 0 ? 200 : 20))
        }
    }

    /// Runs one stream with an idle timeout.
    ///
    /// Returns the error that ended it, or nil if it ended normally.
    private func attempt(_ node: NodeAddress, _ stream: @escaping Stream) async -> (any Error)? {
        await withTaskGroup(of: (any Error)?.self) { group in
            group.addTask {
                do {
                    try await stream(node, await beginning(at: node)) { take($0, $1) }
                    return nil
                } catch {
                    return error
                }
            }
            group.addTask { await silence(of: node) }
            let first = await group.next() ?? nil
            group.cancelAll()
            return first
        }
    }

    private func beginning(at node: NodeAddress) async -> Position? {
        if let position = progress.value.withLock({ $0.position }) { return position }
        let position = await positionNow(node)
        progress.value.withLock { $0.position = position }
        return position
    }

    private func take(_ entries: [JournalEntry], _ position: Position) -> Bool {
        var entries = entries[...]
        let shouldContinue = progress.value.withLock { progress in
            (progress.lastSeenAt, progress.failures) = (.now, 0)
            guard var left = progress.left else {
                progress.position = position
                return true
            }
            var shown = 0
            for entry in entries where left > 0 {
                if counts(entry) { left -= 1 }
                shown += 1
            }
            entries = entries.prefix(shown)
            progress.left = left
            progress.position = position
            return left > 0
        }
        shows(Array(entries))
        return shouldContinue
    }

    /// Waits until the node has sent nothing for `idleTimeout`, and returns an error.
    ///
    /// Returns nil if it is cancelled.
    private func silence(of node: NodeAddress) async -> (any Error)? {
        let begun = ContinuousClock.now
        while !Task.isCancelled {
            let lastSeenAt = max(progress.value.withLock { $0.lastSeenAt }, begun)
            let silence = ContinuousClock.now - lastSeenAt
            let left = idleTimeout - min(silence, await linkIdleTime(node) ?? silence)
            guard left > .zero else { return CommandFailure("the node stopped responding") }
            try? await Task.sleep(for: left)
        }
        return nil
    }
}
