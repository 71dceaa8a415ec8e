package import NIOCore
import Synchronization

/// The places of a server's connections; when all are taken, the one that has been idle for longest gives way.
///
/// Else one program that opens connections and forgets them would keep everybody out, at one node after another.
package final class Places: Sendable {
    private struct Place {
        let rest: Occupant.Rest
        let vacate: NIOLoopBound<() -> Void>
    }

    private struct State {
        var taken: [ObjectIdentifier: Place] = [:]
        /// Who was idle at the last look, the longest so last; some have worked or gone since.
        var idle: [(since: NIODeadline, key: ObjectIdentifier)] = []
        /// Nobody else can have been idle for long enough before this.
        var nextLook = NIODeadline.distantPast
        var replaced: UInt64 = 0
    }

    /// Longer than a client takes between a connection and its first request, or between the steps of one job.
    package static let usualPatience = TimeAmount.seconds(1)

    private let countMax: Int
    private let patience: TimeAmount
    private let state = Mutex(State())

    /// Who has been idle for less than `patience` stays.
    package init(countMax: Int, patience: TimeAmount) {
        self.countMax = countMax
        self.patience = patience
    }

    /// How many are taken.
    package var count: Int { state.withLock { $0.taken.count } }
    /// Connections that have given way so far.
    package var replaced: UInt64 { state.withLock { $0.replaced } }

    /// Gives a connection a place until it closes, if one is free or may be had by `replacing`; on its loop.
    ///
    /// `farewell` is called there when it is to give way, and then it is closed. One that has got work just then
    /// isn't: `farewell` must make it end behind that.
    package func seat(
        _ occupant: Occupant,
        replacing: Bool = true,
        farewell: @escaping () -> Void
    ) -> Bool {
        let channel = occupant.channel
        let vacate = {
            farewell()
            if occupant.isIdle { Cutter.close(channel) }
        }
        let place = Place(rest: occupant.rest, vacate: .init(vacate, eventLoop: channel.eventLoop))
        let now = channel.eventLoop.now
        let (isSeated, loser): (Bool, Place?) = state.withLock { state in
            let isNeeded = replacing && state.taken.count >= countMax
            let loser = isNeeded ? takeLongestIdle(from: &state, now: now) : nil
            guard state.taken.count < countMax else { return (false, nil) }
            state.taken[ObjectIdentifier(channel)] = place
            return (true, loser)
        }
        if let vacate = loser?.vacate { vacate.eventLoop.execute { vacate.value() } }
        if isSeated { channel.closeFuture.whenComplete { _ in self.free(channel) } }
        return isSeated
    }

    /// The connection has a place no more, though it may be open still.
    package func free(_ channel: any Channel) {
        // Let go of outside the lock.
        _ = state.withLock { $0.taken.removeValue(forKey: ObjectIdentifier(channel)) }
    }

    private func takeLongestIdle(from state: inout State, now: NIODeadline) -> Place? {
        while let (since, key) = state.idle.last, now - since >= patience {
            state.idle.removeLast()
            guard state.taken[key]?.rest.since == since else { continue }
            state.replaced += 1
            return state.taken.removeValue(forKey: key)
        }
        guard now >= state.nextLook else { return nil }
        state.nextLook = now + max(patience, .nanoseconds(1))
        state.idle = state.taken.map { ($1.rest.since, $0) }.filter { $0.since <= now }
            .sorted { $0.since > $1.since }
        return takeLongestIdle(from: &state, now: now)
    }
}
