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
        /// Who was idle at the last look, the longest so last; some have worked or gone since.
        var idle: [(since: NIODeadline, key: ObjectIdentifier)] = []
        /// Nobody else can have been idle for long enough before this.
        var nextScan = NIODeadline.distantPast
        var replaced: UInt64 = 0
    }

    /// Longer than a client takes between a connection and its first request, or between the steps of one job.
    package static let defaultEvictionIdleTime = TimeAmount.seconds(1)

    private let countMax: Int
    private let timeout: TimeAmount
    private let state = Mutex(State())

    /// Who has been idle for less than `timeout` stays.
    package init(countMax: Int, timeout: TimeAmount) {
        self.countMax = countMax
        self.timeout = timeout
    }

    /// How many are taken.
    package var count: Int { state.withLock { $0.taken.count } }
    /// Connections that have given way so far.
    package var replaced: UInt64 { state.withLock { $0.replaced } }

    /// Gives a connection a place until it closes, if one is free or may be had by `replacing`; on its loop.
    ///
    /// `onEviction` is called there when it is to give way, and then it is closed. One that has got work just then
    /// isn't: `onEviction` must make it end behind that.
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

    /// The connection has a place no more, though it may be open still.
    package func free(_ channel: any Channel) {
        // Let go of outside the lock.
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
