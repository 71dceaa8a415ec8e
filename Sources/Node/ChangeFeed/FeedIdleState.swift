import NIOCore
import Synchronization

/// Tracks whether the feed's source is suspended, so that a node without watchers spends nothing on the feed.
///
/// The source suspends itself, and a new watcher resumes it. A watcher is counted before it calls ``resume()``, and
/// ``suspend(after:)`` reads that count under the same lock, so the source never stays suspended while a watcher exists.
final class FeedIdleState: Sendable {
    private struct State {
        var isSuspended = true
        /// When the source first saw that there were no watchers.
        var unwatchedSince: NIODeadline?
    }

    private let state = Mutex(State())
    private let watchers: @Sendable () -> Int

    init(watchers: @escaping @Sendable () -> Int) { self.watchers = watchers }

    var isSuspended: Bool { state.withLock { $0.isSuspended } }

    /// Suspends the source and returns true if there has been no watcher for `delay`.
    func suspend(after delay: TimeAmount) -> Bool {
        let now = NIODeadline.now()
        return state.withLock { state in
            guard watchers() == 0 else {
                state.unwatchedSince = nil
                return false
            }
            let since = state.unwatchedSince ?? now
            state.unwatchedSince = since
            guard since + delay <= now else { return false }
            state.isSuspended = true
            state.unwatchedSince = nil
            return true
        }
    }

    /// Clears the suspension for a new watcher, and returns true if the caller must wake the source.
    func resume() -> Bool {
        state.withLock { state in
            defer { state.isSuspended = false }
            return state.isSuspended
        }
    }
}
