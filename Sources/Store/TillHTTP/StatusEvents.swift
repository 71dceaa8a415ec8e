import AgentCore
import HTTPSupport
import Ledger
import NIOCore
import Synchronization

/// Streams an agent's status as server-sent events: at once, on each change, and as a periodic heartbeat.
struct StatusEvents: Sendable {
    let agent: any TillService
    let limits: TillLimits
    let caller: TillCaller
    /// Holds one of the limited stream slots for as long as the stream exists.
    let slot: FollowerSlot

    /// Sends events until the task is cancelled, the agent has ended, or the caller has lost its access.
    ///
    /// Each event is complete by itself, so every end of the stream is a normal one.
    func run(send: HTTPResponse.Send) async throws {
        try? await sendEvents(send)
    }

    private func sendEvents(_ send: HTTPResponse.Send) async throws {
        let policy = agent.settings.policy
        var lastSent: ByteBuffer?
        var quiet = Duration.zero
        while true {
            let role = try await caller.check()?.namedRole
            let status = try await agent.status()
            // Encodes with a fixed time, so that the passing of time alone doesn't count as a change.
            var state = ByteBuffer()
            state.writeTillStatus(status, policy: policy, role: role, now: LogTime(microseconds: 0))
            if state != lastSent || quiet >= limits.heartbeatEvery {
                lastSent = state
                quiet = .zero
                var event = ByteBuffer(staticString: "event: status\ndata: ")
                event.writeTillStatus(status, policy: policy, role: role, now: TillResponder.now())
                event.writeStaticString("\n\n")
                try await send(event)
            }
            try await Task.sleep(for: limits.followEvery)
            quiet += limits.followEvery
        }
    }
}

/// One of the limited slots for status streams, released on deallocation so that no way of ending a stream can leak it.
final class FollowerSlot: Sendable {
    private let responder: TillResponder

    init(_ responder: TillResponder) { self.responder = responder }

    deinit { responder.followers.subtract(1, ordering: .relaxed) }
}
