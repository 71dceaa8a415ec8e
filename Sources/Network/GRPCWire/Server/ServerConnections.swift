import NIOCore
import NetSupport
import Synchronization

/// The open connections of a server, from any thread.
///
/// Where callers are known, strangers can't take all places: when none is left, the connection that has
/// been open for longest without a known caller gives way to the next one.
///
/// An idle connection gives way only to one that has a call. Some clients connect again at once with nothing to ask, and
/// would push each other out for ever, thousands of handshakes a second.
final class ServerConnections: Sendable {
    fileprivate struct Entry {
        let channel: any Channel
        let connection: NIOLoopBound<ServerConnection>
        let number: UInt64
        var isAuthenticated: Bool
    }

    fileprivate struct State {
        var open: [ObjectIdentifier: Entry] = [:]
        /// Those that began as strangers, in their order; some are known or gone by now.
        var unauthenticated = CircularBuffer<(key: ObjectIdentifier, number: UInt64)>()
        /// Beyond the places: they get one with a call, or are told so and closed.
        var overflow: Set<ObjectIdentifier> = []
        /// Of each loop that has had a connection.
        var inputGroups: [ObjectIdentifier: NIOLoopBound<WaitingInput.Groups>] = [:]
        var nextNumber: UInt64 = 0
        var isDraining = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let limiter: ConnectionLimiter
    private let buffers: BufferBudget
    private let authenticatesCallers: Bool
    private let state = Mutex(State())

    init(limiter: ConnectionLimiter, buffers: BufferBudget, authenticatesCallers: Bool) {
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
        // Each open call keeps bytes, so it is at work while it has one.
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
            state.add(bound, on: channel, isAuthenticated: !authenticatesCallers)
            return true
        }
    }

    private func forget(_ key: ObjectIdentifier) {
        let waiters = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            // Before those who wait for the end hear of it; by itself the place is freed a turn later.
            if let entry = state.open.removeValue(forKey: key) { limiter.free(entry.channel) }
            state.overflow.remove(key)
            guard state.open.isEmpty else { return [] }
            return state.waiters.take()
        }
        for waiter in waiters { waiter.resume() }
    }

    /// Each connection accepts no more calls; what is left after `grace` is cut off.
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
        // What is known or gone is looked at once for each that came.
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
        // Another connection may have got the same key since.
        open[key].map { $0.number == number && !$0.isAuthenticated } ?? false
    }
}

extension Array {
    /// Empties the array and returns what was in it.
    fileprivate mutating func take() -> [Element] {
        let all = self
        removeAll()
        return all
    }
}
