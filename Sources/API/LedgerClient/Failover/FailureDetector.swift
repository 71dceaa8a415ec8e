import GRPCWire
import NIOCore
import Synchronization

/// Detects a node that has gone silent, such as after a power loss, long before the attempt times out.
///
/// Silence alone proves nothing: the node may be waiting for an election, or the link may be slow or down. So the
/// client leaves a node only if it accepts no new connection while another node does.
struct FailureDetector: Sendable {
    /// The index in `nodes` of the node that is being monitored.
    let node: Int
    /// The nodes that the client would fail over to.
    let others: [NodeAddress]
    let nodes: NodeDirectory
    let group: any EventLoopGroup
    let options: ClientOptions

    /// The pause after a false alarm; on a slow link every large request causes one, at the cost of two handshakes.
    private static let delayAfterAlarm = Duration.seconds(60)

    /// The duration of one detection step; three steps together cover the longest election timeout.
    var pause: Duration {
        options.failureDetectorDelay ?? max(options.attemptTimeout / 10, .milliseconds(200))
    }

    /// Returns whether a connection attempt is still pending well after a later one to another node has succeeded.
    func isOvertaken(_ isConnecting: () -> Bool) async -> Bool {
        try? await Task.sleep(for: pause)
        return await isStalledComparedToOthers(isConnecting)
    }

    /// Monitors the link until no call is waiting on it, and closes it if its node is dead or cut off.
    func watch(over link: NodeLink) async {
        let pause = max(pause, link.connectTime)
        var wait = pause
        while true {
            try? await Task.sleep(for: wait)
            guard link.callers.needDetector() else { return }
            let silence = await link.silence()
            guard silence >= pause else {
                wait = pause - silence
                continue
            }
            let pingedAt = ContinuousClock.now
            link.connection.ping()
            try? await Task.sleep(for: pause)
            guard link.callers.needDetector() else { return }
            if await link.silence() <= .now - pingedAt {
                // The node is alive but busy, so back off rather than let all its waiting clients keep pinging it.
                wait = max(wait, pause) * 2
            } else if await isGone(link, silentSince: pingedAt) {
                return await link.connection.close(
                    because: "\(link.address) has stopped responding"
                )
            } else {
                wait = Self.delayAfterAlarm
            }
            if await isCutOff(link) {
                let reason = "\(link.address) knows no leader, while another node does"
                return await link.connection.close(because: reason)
            }
        }
    }

    private func isGone(_ link: NodeLink, silentSince: ContinuousClock.Instant) async -> Bool {
        // The ping may be queued behind a large request, so test the node with a new connection.
        let isConnecting = Atomic(true)
        Task {
            _ = await takesConnection(link.address)
            isConnecting.store(false, ordering: .relaxed)
        }
        guard await isStalledComparedToOthers({ isConnecting.load(ordering: .relaxed) }),
            link.isUsable
        else { return false }
        return await link.silence() > .now - silentSince
    }

    private func isStalledComparedToOthers(_ isConnecting: () -> Bool) async -> Bool {
        let begun = ContinuousClock.now
        guard isConnecting(), await anotherTakesConnection() else { return false }
        try? await Task.sleep(for: max(pause, .now - begun))
        return isConnecting()
    }

    /// Returns whether another node accepts a connection; attempts are staggered, so usually only one is made.
    private func anotherTakesConnection() async -> Bool {
        let (answers, sender) = AsyncStream.makeStream(of: Bool.self)
        let attempts = others.enumerated().map { rank, other in
            Task {
                try await Task.sleep(for: pause * rank)
                sender.yield(await takesConnection(other))
            }
        }
        defer { for attempt in attempts { attempt.cancel() } }
        return await answers.prefix(others.count).contains(true)
    }

    private func takesConnection(_ address: NodeAddress) async -> Bool {
        let link = try? await NodeLink.connect(to: address, on: group, options: options)
        await link?.close()
        return link != nil
    }
}

/// Counts the calls that are waiting on one link and could fail over; they share one ``FailureDetector``.
final class Callers: Sendable {
    private let state = Mutex((count: 0, hasDetector: false))

    /// Counts one more call, and returns whether that call must start the detector.
    func enter() -> Bool {
        state.withLock { state in
            defer { state = (state.count + 1, true) }
            return !state.hasDetector
        }
    }

    func leave() { state.withLock { $0.count -= 1 } }

    var areWaiting: Bool { state.withLock { $0.count > 0 } }

    /// Returns whether any call is still waiting; if not, the detector must stop, and the next call starts a new one.
    func needDetector() -> Bool {
        state.withLock { state in
            state.hasDetector = state.count > 0
            return state.hasDetector
        }
    }
}
