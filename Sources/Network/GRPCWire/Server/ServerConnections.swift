import NIOCore
import NetSupport
import Synchronization

/// The thread-safe registry of a server's open connections.
///
/// With access control, unauthenticated clients can't occupy every slot: when the server is full, the oldest
/// unauthenticated connection is evicted for the new one.
/// An idle connection is evicted only for a connection that makes a call. Some clients reconnect at once without
/// calling anything, and would otherwise evict each other forever, at thousands of handshakes a second.
final class ServerConnections: Sendable {
    fileprivate struct Entry {
        let channel: any Channel
        let connection: NIOLoopBound<ServerConnection>
        let number: UInt64
        var isAuthenticated: Bool
    }

    fileprivate struct State {
        var open: [ObjectIdentifier: Entry] = [:]
        /// The connections that started unauthenticated, oldest first; some may have authenticated or closed since.
        var unauthenticated = CircularBuffer<(key: ObjectIdentifier, number: UInt64)>()
        /// The connections over the limit, which either get a slot when they make a call or are refused and closed.
        var overflow: Set<ObjectIdentifier> = []
        /// The run queue groups for incoming data, one pair for each event loop that has had a connection.
        var inputGroups: [ObjectIdentifier: NIOLoopBound<WaitingInput.Groups>] = [:]
        var nextNumber: UInt64 = 0
        var isDraining = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let limiter: ConnectionLimiter
    private let buffers: BufferBudget
    private let authenticatesCallers: @Sendable () -> Bool
    private let state = Mutex(State())

    init(
        limiter: ConnectionLimiter,
        buffers: BufferBudget,
        authenticatesCallers: @escaping @Sendable () -> Bool
    ) {
        self.limiter = limiter
        self.buffers = buffers
        self.authenticatesCallers = authenticatesCallers
    }

    /// Sets up a new connection, or refuses it by throwing, which closes it.
    func admit(
        _ channel: any Channel,
        router: GRPCRouter,
        limits: GRPCLimits,
        prepare: GRPCServer.ChannelPreparation?
    ) throws {
        let key = ObjectIdentifier(channel)
        let wire = WireConnection(role: .server, channel: channel, limits: limits)
        // Every open call is charged some buffer bytes, so the connection counts as busy while it has a call.
        let tracked = TrackedConnection(channel)
        wire.share = BufferShare(of: buffers, for: tracked)
        let connection = ServerConnection(
            wire: wire,
            router: router,
            onAuthenticated: { [self] in state.withLock { $0.open[key]?.isAuthenticated = true } },
            onClosed: { [self] in forget(key) }
        )
        let grace = limits.overflowTimeout
        if !takeSlot(connection, tracked, hasCall: false, grace: grace) {
            let isHeld = state.withLock { state in
                !state.isDraining && state.overflow.count < limits.overflowConnectionsMax
                    && state.overflow.insert(key).inserted
            }
            guard isHeld else { throw ChannelError.inputClosed }
            connection.holdAsOverflow(within: grace) { [self] in
                takeSlot($0, tracked, hasCall: true, grace: grace)
            }
        }
        do {
            try prepare?(channel)
            let frontHandlers: [any ChannelHandler] = [
                HTTP1RejectionHandler(holding: wire.coalescer),
                WaitingInput(in: inputGroups(on: channel.eventLoop)),
            ]
            try channel.pipeline.syncOperations.addHandlers(
                frontHandlers + WirePipeline.handlers(for: wire)
            )
            wire.owner = connection
        } catch {
            forget(key)
            throw error
        }
    }

    private func inputGroups(on eventLoop: any EventLoop) -> WaitingInput.Groups {
        let key = ObjectIdentifier(eventLoop)
        if let known = state.withLock({ $0.inputGroups[key] }) { return known.value }
        let new = NIOLoopBound(WaitingInput.Groups(on: eventLoop), eventLoop: eventLoop)
        state.withLock { $0.inputGroups[key] = new }
        return new.value
    }

    private func takeSlot(
        _ connection: ServerConnection,
        _ tracked: TrackedConnection,
        hasCall: Bool,
        grace: TimeAmount
    ) -> Bool {
        let channel = tracked.channel
        let bound = NIOLoopBound(connection, eventLoop: channel.eventLoop)
        let onEviction = { connection.leave(isIdle: tracked.isIdle, within: grace) }
        return state.withLock { state in
            guard !state.isDraining else { return false }
            while !limiter.acquireSlot(tracked, replacing: hasCall, onEviction: onEviction) {
                guard let oldest = state.evictOldestUnauthenticated() else { return false }
                limiter.free(oldest.channel)
                oldest.channel.eventLoop.execute { oldest.connection.value.evictUnauthenticated() }
            }
            state.overflow.remove(ObjectIdentifier(channel))
            state.add(bound, on: channel, isAuthenticated: !authenticatesCallers())
            return true
        }
    }

    private func forget(_ key: ObjectIdentifier) {
        let waiters = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            // Free the slot before waking the waiters; the limiter itself would free it only in the next turn.
            if let entry = state.open.removeValue(forKey: key) { limiter.free(entry.channel) }
            state.overflow.remove(key)
            guard state.open.isEmpty else { return [] }
            return state.waiters.take()
        }
        for waiter in waiters { waiter.resume() }
    }

    /// Drains every connection, and aborts the calls that are still open after `grace`.
    func drain(cutOffAfter grace: TimeAmount) {
        let all = state.withLock { state in
            state.isDraining = true
            return state.open.values.map(\.connection)
        }
        for connection in all {
            let eventLoop = connection.eventLoop
            eventLoop.execute { connection.value.drain() }
            eventLoop.scheduleTask(in: grace) { connection.value.cutOff() }
        }
    }

    func waitUntilEmpty() async {
        await withCheckedContinuation { continuation in
            let isEmpty = state.withLock { state in
                if !state.open.isEmpty { state.waiters.append(continuation) }
                return state.open.isEmpty
            }
            if isEmpty { continuation.resume() }
        }
    }
}

extension ServerConnections.State {
    fileprivate mutating func add(
        _ connection: NIOLoopBound<ServerConnection>,
        on channel: any Channel,
        isAuthenticated: Bool
    ) {
        let key = ObjectIdentifier(channel)
        nextNumber += 1
        open[key] = ServerConnections.Entry(
            channel: channel,
            connection: connection,
            number: nextNumber,
            isAuthenticated: isAuthenticated
        )
        guard !isAuthenticated else { return }
        unauthenticated.append((key, nextNumber))
        // Purge stale entries only when they outnumber the live ones, which keeps the amortized cost constant.
        if unauthenticated.count > 2 * open.count + 64 {
            unauthenticated = CircularBuffer(
                unauthenticated.filter { isUnauthenticated($0.key, $0.number) }
            )
        }
    }

    fileprivate mutating func evictOldestUnauthenticated() -> ServerConnections.Entry? {
        while let (key, number) = unauthenticated.popFirst() {
            guard isUnauthenticated(key, number) else { continue }
            return open.removeValue(forKey: key)
        }
        return nil
    }

    private func isUnauthenticated(_ key: ObjectIdentifier, _ number: UInt64) -> Bool {
        // Compare the number too, because a newer connection may have reused the `ObjectIdentifier`.
        open[key].map { $0.number == number && !$0.isAuthenticated } ?? false
    }
}

extension Array {
    /// Empties the array, and returns its former contents.
    fileprivate mutating func take() -> [Element] {
        let all = self
        removeAll()
        return all
    }
}
