import GRPCWire
import NIOCore
import Synchronization

/// Detects a node that has gone silent, such as after a power loss, long before the attempt times out.
///
/// Silence alone proves nothing: the node may be waiting for an election, or the link may be slow or down. So the
/// client leaves a node only if it accepts no new connection while another node does.
struct FailureDetector: Sendable {
    /// The one that is watched over, in `nodes`.
    let node: Int
    /// Those that would be asked next.
    let others: [NodeAddress]
    let nodes: NodeDirectory
    let group: any EventLoopGroup
    let options: ClientOptions

    /// On a slow line every long request is a false alarm, which costs two handshakes.
    private static let delayAfterAlarm = Duration.seconds(60)

    /// Three of them are as long as the longest election timeout.
    var pause: Duration {
        options.failureDetectorDelay ?? max(options.attemptTimeout / 10, .milliseconds(200))
    }

    /// Whether a connection that is being made is still not there well after one to another node, begun later.
    func isOvertaken(_ isConnecting: () -> Bool) async -> Bool {
        try? await Task.sleep(for: pause)
        return await isOvertakenFromNow(isConnecting)
    }

    /// Closes the link if its node is gone or cut off; returns when nobody waits for that node any more.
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
                // A busy node has many who wait, and isn't asked by all of them all the time.
                wait = max(wait, pause) * 2
            } else if await isGone(link, silentSince: pingedAt) {
                return await link.connection.close(because: "\(link.address) has fallen silent")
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
        // The ping may wait behind a long request, which a new connection doesn't.
        let isConnecting = Atomic(true)
        Task {
            _ = await takesConnection(link.address)
            isConnecting.store(false, ordering: .relaxed)
        }
        guard await isOvertakenFromNow({ isConnecting.load(ordering: .relaxed) }), link.isUsable
        else { return false }
        return await link.silence() > .now - silentSince
    }

    private func isOvertakenFromNow(_ isConnecting: () -> Bool) async -> Bool {
        let begun = ContinuousClock.now
        guard isConnecting(), await anotherTakesConnection() else { return false }
        try? await Task.sleep(for: max(pause, .now - begun))
        return isConnecting()
    }

    /// One pause after the other, so that the first answer mostly spares the rest their handshakes.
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

/// Those who wait for an answer over one link, and would ask elsewhere; they share one ``FailureDetector``.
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

    /// Returns false once the detector is no longer needed, after which it counts as ended.
    func needDetector() -> Bool {
        state.withLock { state in
            state.hasDetector = state.count > 0
            return state.hasDetector
        }
    }
}
