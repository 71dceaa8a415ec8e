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
        var isKnown: Bool
    }

    fileprivate struct State {
        var open: [ObjectIdentifier: Entry] = [:]
        /// Those that began as strangers, in their order; some are known or gone by now.
        var strangers = CircularBuffer<(key: ObjectIdentifier, number: UInt64)>()
        /// Beyond the places: they get one with a call, or are told so and closed.
        var turnedAway: Set<ObjectIdentifier> = []
        /// Of each loop that has had a connection.
        var inputGroups: [ObjectIdentifier: NIOLoopBound<WaitingInput.Groups>] = [:]
        var nextNumber: UInt64 = 0
        var isDraining = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let places: Places
    private let buffers: BufferBudget
    private let knowsCallers: Bool
    private let state = Mutex(State())

    init(places: Places, buffers: BufferBudget, knowsCallers: Bool) {
        self.places = places
        self.buffers = buffers
        self.knowsCallers = knowsCallers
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
        let occupant = Occupant(channel)
        wire.share = BufferShare(of: buffers, for: occupant)
        let connection = ServerConnection(
            wire: wire,
            router: router,
            onKnown: { [self] in state.withLock { $0.open[key]?.isKnown = true } },
            onClosed: { [self] in forget(key) }
        )
        let grace = limits.turnedAwayTime
        if !takePlace(connection, occupant, hasCall: false, grace: grace) {
            let isHeld = state.withLock { state in
                !state.isDraining && state.turnedAway.count < limits.turnedAwayMax
                    && state.turnedAway.insert(key).inserted
            }
            guard isHeld else { throw ChannelError.inputClosed }
            connection.turnAway(within: grace) { [self] in
                takePlace($0, occupant, hasCall: true, grace: grace)
            }
        }
        do {
            try prepare?(channel)
            let door: [any ChannelHandler] = [
                VisitorHandler(holding: wire.coalescer),
                WaitingInput(in: inputGroups(on: channel.eventLoop)),
            ]
            try channel.pipeline.syncOperations.addHandlers(door + WirePipeline.handlers(for: wire))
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

    private func takePlace(
        _ connection: ServerConnection,
        _ occupant: Occupant,
        hasCall: Bool,
        grace: TimeAmount
    ) -> Bool {
        let channel = occupant.channel
        let bound = NIOLoopBound(connection, eventLoop: channel.eventLoop)
        let farewell = { connection.leave(isIdle: occupant.isIdle, within: grace) }
        return state.withLock { state in
            guard !state.isDraining else { return false }
            while !places.seat(occupant, replacing: hasCall, farewell: farewell) {
                guard let stranger = state.evictStranger() else { return false }
                places.free(stranger.channel)
                stranger.channel.eventLoop.execute { stranger.connection.value.giveWay() }
            }
            state.turnedAway.remove(ObjectIdentifier(channel))
            state.add(bound, on: channel, isKnown: !knowsCallers)
            return true
        }
    }

    private func forget(_ key: ObjectIdentifier) {
        let waiters = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            // Before those who wait for the end hear of it; by itself the place is freed a turn later.
            if let entry = state.open.removeValue(forKey: key) { places.free(entry.channel) }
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
}

extension ServerConnections.State {
    fileprivate mutating func add(
        _ connection: NIOLoopBound<ServerConnection>,
        on channel: any Channel,
        isKnown: Bool
    ) {
        let key = ObjectIdentifier(channel)
        nextNumber += 1
        open[key] = ServerConnections.Entry(
            channel: channel,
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

    fileprivate mutating func evictStranger() -> ServerConnections.Entry? {
        while let (key, number) = strangers.popFirst() {
            guard isStranger(key, number) else { continue }
            return open.removeValue(forKey: key)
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
