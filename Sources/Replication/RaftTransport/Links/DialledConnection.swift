import NIOCore
import Raft

/// An outbound connection, on which this node sends its messages to a peer.
///
/// It receives only the peer's part of the handshake and keep-alives.
final class DialledConnection: FrameEndpoint {
    private enum Phase {
        /// The TCP connection is being established.
        case connecting
        /// The `Hello` was sent, and the peer has not replied yet.
        case awaitingWelcome(until: NIODeadline)
        /// The handshake has succeeded, and frames can be sent.
        case open
        case ended
    }

    let channel: any Channel
    private let link: PeerLink
    private let network: PeerNetwork
    private var phase = Phase.connecting
    private var liveness: Liveness
    private var outbound: OutboundBuffer

    init(channel: any Channel, link: PeerLink, network: PeerNetwork) {
        self.channel = channel
        self.link = link
        self.network = network
        liveness = Liveness(silentTicksMax: network.limits.silentTicksMax)
        outbound = OutboundBuffer(limits: network.limits)
    }

    // MARK: sending

    /// The bytes that are queued and have not yet been passed to the kernel.
    var waitingByteCount: Int { outbound.byteCount }

    /// Queues a frame for the next flush.
    func append(kind: UInt8, payload: (inout ByteBuffer) -> Void) -> SendOutcome {
        outbound.append(kind: kind, payload: payload)
    }

    /// Writes all queued frames as one batch, or, if a write is still in flight, as soon as that write completes.
    func flush() {
        guard let batch = outbound.takeBatch() else { return }
        link.countWritten(byteCount: batch.readableBytes)
        liveness.noteSent()
        let written = channel.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenSuccess { [self] in
            outbound.batchWritten()
            link.bufferDrained(to: outbound.byteCount)
            flush()
        }
        channel.writeAndFlush(batch, promise: written)
        outbound.recycle(batch)
    }

    // MARK: handshake

    /// Sends the `Hello` once the TCP connection is established.
    func sendHello() {
        guard case .connecting = phase else { return }
        phase = .awaitingWelcome(until: network.now + network.limits.handshakeTimeout)
        let hello = network.rules.hello(to: link.peer)
        var frame = channel.allocator.buffer(capacity: 256)
        FrameHeader.append(kind: FrameKind.hello, to: &frame) { hello.write(to: &$0) }
        channel.writeAndFlush(frame, promise: nil)
    }

    private func welcomed(_ payload: RawSpan) {
        do throws(Refusal) {
            let welcome = try Welcome(reading: payload)
            try network.rules.check(welcome, from: link.peer)
            try network.identify(link.peer, on: channel)
            try network.authorize(link.peer, incarnation: welcome.incarnation)
            phase = .open
            link.opened(self, welcome)
        } catch {
            ended(.mistrusted(error))
        }
    }

    // MARK: frames

    var retainedBufferBytesMax: Int { network.limits.retainedBufferBytesMax }
    var payloadBytesMax: Int { HandshakeFormat.payloadBytesMax }

    var isReading: Bool {
        if case .ended = phase { false } else { true }
    }

    func noteReceived() { liveness.noteReceived() }

    func arriving(kind: UInt8) {}

    func readCompleted() {}

    func received(kind: UInt8, payload: RawSpan) {
        switch (phase, kind) {
        case (.awaitingWelcome, FrameKind.welcome):
            welcomed(payload)
        case (.awaitingWelcome, FrameKind.refusal):
            if let refusal = Refusal(reading: payload) {
                ended(.refused(refusal))
            } else {
                ended(.unexpectedFrame(kind: kind))
            }
        case (.open, FrameKind.keepAlive) where payload.byteCount == 0:
            break
        default:
            ended(.unexpectedFrame(kind: kind))
        }
    }

    // MARK: timeouts and closing

    func tick() {
        switch phase {
        case .connecting, .ended: break
        case .awaitingWelcome(let deadline):
            if network.now >= deadline { ended(.handshakeTimedOut) }
        case .open:
            switch liveness.tick() {
            case .nothing: break
            case .sendKeepAlive: sendKeepAlive()
            case .giveUp: ended(.silent)
            }
        }
    }

    private func sendKeepAlive() {
        // While a write is stuck, a keep-alive queued behind it would not arrive any sooner.
        guard !link.isCut, outbound.byteCount == 0 else { return }
        _ = outbound.append(kind: FrameKind.keepAlive) { _ in }
        flush()
    }

    func ended(_ failure: LinkFailure) {
        guard isReading else { return }
        phase = .ended
        channel.close(promise: nil)
        link.ended(self, failure)
    }
}
