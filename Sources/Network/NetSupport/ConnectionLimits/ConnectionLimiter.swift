package import NIOCore
import Synchronization

/// Limits the number of a server's connections, and evicts the one that has been idle longest to admit a new one.
///
/// Without eviction, one program that leaks connections would lock all clients out of one node after another.
package final class ConnectionLimiter: Sendable {
    private struct Slot {
        let idleSince: TrackedConnection.IdleSince
        let evict: NIOLoopBound<() -> Void>
    }

    private struct State {
        var taken: [ObjectIdentifier: Slot] = [:]
        /// The connections that were idle at the last scan, with the longest idle last; some may be busy or closed by
        /// now.
        var idle: [(since: NIODeadline, key: ObjectIdentifier)] = []
        /// The earliest time at which a connection that isn't in `idle` could have been idle for long enough.
        var nextScan = NIODeadline.distantPast
        var replaced: UInt64 = 0
    }

    /// The default idle time before eviction, which is longer than a client's usual pause before or between requests.
    package static let defaultEvictionIdleTime = TimeAmount.seconds(1)

    private let countMax: Int
    private let timeout: TimeAmount
    private let state = Mutex(State())

    /// Creates a limiter that evicts only connections that have been idle for at least `timeout`.
    package init(countMax: Int, timeout: TimeAmount) {
        self.countMax = countMax
        self.timeout = timeout
    }

    /// The number of slots in use.
    package var count: Int { state.withLock { $0.taken.count } }
    /// The number of connections evicted so far.
    package var replaced: UInt64 { state.withLock { $0.replaced } }

    /// Gives a connection a slot until it closes, evicting an idle connection if necessary and if `replacing` is true.
    ///
    /// Call this on the connection's event loop. If this connection is later evicted, `onEviction` runs there, and the
    /// connection is then closed. If it has just become busy, it stays open, and `onEviction` must close it when its
    /// work is done.
    package func acquireSlot(
        _ tracked: TrackedConnection,
        replacing: Bool = true,
        onEviction: @escaping () -> Void
    ) -> Bool {
        let channel = tracked.channel
        let evict = {
            onEviction()
            if tracked.isIdle { ForcedCloseHandler.close(channel) }
        }
        let slot = Slot(
            idleSince: tracked.idleSince,
            evict: .init(evict, eventLoop: channel.eventLoop)
        )
        let now = channel.eventLoop.now
        let (isAdmitted, victim): (Bool, Slot?) = state.withLock { state in
            let isNeeded = replacing && state.taken.count >= countMax
            let victim = isNeeded ? takeLongestIdle(from: &state, now: now) : nil
            guard state.taken.count < countMax else { return (false, nil) }
            state.taken[ObjectIdentifier(channel)] = slot
            return (true, victim)
        }
        if let evict = victim?.evict { evict.eventLoop.execute { evict.value() } }
        if isAdmitted { channel.closeFuture.whenComplete { _ in self.free(channel) } }
        return isAdmitted
    }

    /// Releases a connection's slot, even if the connection is still open.
    package func free(_ channel: any Channel) {
        // Return the slot from the closure, so that it is deallocated outside the lock.
        _ = state.withLock { $0.taken.removeValue(forKey: ObjectIdentifier(channel)) }
    }

    private func takeLongestIdle(from state: inout State, now: NIODeadline) -> Slot? {
        while let (since, key) = state.idle.last, now - since >= timeout {
            state.idle.removeLast()
            guard state.taken[key]?.idleSince.since == since else { continue }
            state.replaced += 1
            return state.taken.removeValue(forKey: key)
        }
        guard now >= state.nextScan else { return nil }
        state.nextScan = now + max(timeout, .nanoseconds(1))
        state.idle = state.taken.map { ($1.idleSince.since, $0) }.filter { $0.since <= now }
            .sorted { $0.since > $1.since }
        return takeLongestIdle(from: &state, now: now)
    }
}
