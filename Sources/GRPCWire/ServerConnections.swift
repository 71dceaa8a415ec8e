import Buffers
import NIOCore
import Synchronization

/// The open connections of a server, from any thread.
///
/// Where callers are known, strangers can't take all places: when none is left, the connection that has
/// been open for longest without a known caller gives way to the next one.
final class ServerConnections: Sendable {
    fileprivate struct Place {
        let connection: NIOLoopBound<ServerConnection>
        let number: UInt64
        var isKnown: Bool
    }

    fileprivate struct State {
        var open: [ObjectIdentifier: Place] = [:]
        /// Those that began as strangers, in their order; some are known or gone by now.
        var strangers = CircularBuffer<(key: ObjectIdentifier, number: UInt64)>()
        /// Beyond the places: they are told so, and closed.
        var turnedAway: Set<ObjectIdentifier> = []
        /// Of each loop that has had a connection.
        var turns: [ObjectIdentifier: NIOLoopBound<InputTurns>] = [:]
        var nextNumber: UInt64 = 0
        var isDraining = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let buffers: BufferBudget
    private let max: Int
    private let knowsCallers: Bool
    private let state = Mutex(State())

    init(buffers: BufferBudget, max: Int, knowsCallers: Bool) {
        self.buffers = buffers
        self.max = max
        self.knowsCallers = knowsCallers
    }

    var count: Int { state.withLock { $0.open.count } }

    /// Sets up a new connection, or refuses it by throwing, which closes it.
    func admit(
        _ channel: any Channel,
        router: GRPCRouter,
        limits: GRPCLimits,
        prepare: GRPCServer.ChannelPreparation?
    ) throws {
        let key = ObjectIdentifier(channel)
        let wire = WireConnection(role: .server, channel: channel, limits: limits)
        wire.share = BufferShare(of: buffers, for: channel)
        let connection = ServerConnection(
            wire: wire,
            router: router,
            onKnown: { [self] in state.withLock { $0.open[key]?.isKnown = true } },
            onClosed: { [self] in forget(key) }
        )
        let bound = NIOLoopBound(connection, eventLoop: channel.eventLoop)
        if !takePlace(bound, key) {
            let isTold = state.withLock { state in
                router.whenFull != nil && !state.isDraining
                    && state.turnedAway.count < limits.turnedAwayMax
                    && state.turnedAway.insert(key).inserted
            }
            guard isTold else { throw ChannelError.inputClosed }
            connection.turnAway(within: limits.turnedAwayTime)
        }
        do {
            try prepare?(channel)
            let door: [any ChannelHandler] = [
                VisitorHandler(holding: wire.coalescer),
                WaitingInput(taking: turns(on: channel.eventLoop, slice: limits.inputSlice)),
            ]
            try channel.pipeline.syncOperations.addHandlers(door + WirePipeline.handlers(for: wire))
            wire.owner = connection
        } catch {
            forget(key)
            throw error
        }
    }

    private func turns(on eventLoop: any EventLoop, slice: TimeAmount) -> InputTurns {
        let key = ObjectIdentifier(eventLoop)
        if let known = state.withLock({ $0.turns[key] }) { return known.value }
        let new = NIOLoopBound(InputTurns(on: eventLoop, slice: slice), eventLoop: eventLoop)
        state.withLock { $0.turns[key] = new }
        return new.value
    }

    private func takePlace(
        _ connection: NIOLoopBound<ServerConnection>,
        _ key: ObjectIdentifier
    ) -> Bool {
        let (isAdmitted, evicted) = state.withLock { state in
            guard !state.isDraining else { return (false, nil as NIOLoopBound<ServerConnection>?) }
            var evicted: NIOLoopBound<ServerConnection>?
            if state.open.count >= max {
                evicted = state.evictStranger()
                guard evicted != nil else { return (false, nil) }
            }
            state.add(connection, key, isKnown: !knowsCallers)
            return (true, evicted)
        }
        if let evicted { evicted.eventLoop.execute { evicted.value.giveWay() } }
        return isAdmitted
    }

    private func forget(_ key: ObjectIdentifier) {
        let waiters = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            state.open[key] = nil
            state.turnedAway.remove(key)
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

    /// Once no connection is left.
    func closeTurns() {
        let all = state.withLock { state in
            defer { state.turns = [:] }
            return Array(state.turns.values)
        }
        for turns in all { turns.eventLoop.execute { turns.value.close() } }
    }
}

extension ServerConnections.State {
    fileprivate mutating func add(
        _ connection: NIOLoopBound<ServerConnection>,
        _ key: ObjectIdentifier,
        isKnown: Bool
    ) {
        nextNumber += 1
        open[key] = ServerConnections.Place(
            connection: connection,
            number: nextNumber,
            isKnown: isKnown
        )
        guard !isKnown else { return }
        strangers.append((key, nextNumber))
        // What is known or gone is looked at once for each that came.
        if strangers.count > 2 * open.count + 64 {
            strangers = CircularBuffer(strangers.filter { isStranger($0.key, $0.number) })
        }
    }

    fileprivate mutating func evictStranger() -> NIOLoopBound<ServerConnection>? {
        while let (key, number) = strangers.popFirst() {
            guard isStranger(key, number) else { continue }
            return open.removeValue(forKey: key)?.connection
        }
        return nil
    }

    private func isStranger(_ key: ObjectIdentifier, _ number: UInt64) -> Bool {
        // Another connection may have got the same key since.
        open[key].map { $0.number == number && !$0.isKnown } ?? false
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
