import NIOCore
import Raft

/// An inbound connection, on which this node receives a peer's messages.
///
/// It sends only its part of the handshake and keep-alives.
final class AcceptedConnection: FrameEndpoint {
    private enum Phase {
        /// The peer has not identified itself yet.
        case awaitingHello(until: NIODeadline)
        /// The peer is authorized, and its frames are delivered.
        case open(InboundPeer)
        case ended
    }

    let channel: any Channel
    private let network: PeerNetwork
    private var phase: Phase
    private var liveness: Liveness
    /// Whether a test has cut the link from this peer, so that everything it sends is discarded.
    var isCut = false

    init(channel: any Channel, network: PeerNetwork) {
        self.channel = channel
        self.network = network
        phase = .awaitingHello(until: network.now + network.limits.handshakeTimeout)
        liveness = Liveness(silentTicksMax: network.limits.silentTicksMax)
    }

    /// The peer that dialled, once the handshake has succeeded.
    var peer: NodeID? {
        guard case .open(let inbound) = phase else { return nil }
        return inbound.peer
    }

    // MARK: frames

    var retainedBufferBytesMax: Int { network.limits.retainedBufferBytesMax }

    var payloadBytesMax: Int {
        switch phase {
        case .open: network.limits.payloadBytesMax
        case .awaitingHello, .ended: HandshakeFormat.payloadBytesMax
        }
    }

    var isReading: Bool {
        if case .ended = phase { false } else { true }
    }

    func noteReceived() {
        if !isCut { liveness.noteReceived() }
    }

    func arriving(kind: UInt8) {
        if let peer, !isCut { network.delegate?.arriving(kind: kind, from: peer) }
    }

    func received(kind: UInt8, payload: RawSpan) {
        switch phase {
        case .open(let inbound):
            receive(kind: kind, payload: payload, from: inbound)
        case .awaitingHello:
            if kind == FrameKind.hello {
                answer(payload)
            } else {
                ended(.unexpectedFrame(kind: kind))
            }
        case .ended:
            break
        }
    }

    private func receive(kind: UInt8, payload: RawSpan, from inbound: InboundPeer) {
        guard !isCut else { return }
        if kind < FrameKind.reservedFirst {
            inbound.status.frames += 1
            inbound.status.bytes += UInt64(FrameHeader.byteCount + payload.byteCount)
            network.deliver(kind: kind, payload: payload, from: inbound.peer)
        } else if kind != FrameKind.keepAlive || payload.byteCount != 0 {
            ended(.unexpectedFrame(kind: kind))
        }
    }

    func readCompleted() {
        network.readCompleted()
    }

    // MARK: handshake

    private func answer(_ payload: RawSpan) {
        do throws(Refusal) {
            let hello = try Hello(reading: payload)
            isCut = network.isCut(.inbound, hello.node)
            // A cut link stays silent, like a broken cable, until the timeout closes it.
            guard !isCut else { return }
            do throws(Refusal) {
                try network.identify(hello.node, on: channel)
                let welcome = try network.rules.welcome(hello)
                try network.authorize(
                    hello.node,
                    incarnation: hello.incarnation,
                    returnAddress: hello.returnAddress
                )
                write(FrameKind.welcome) { welcome.write(to: &$0) }
                phase = .open(network.accept(self, hello))
            } catch {
                network.noteRefusal(error, of: hello.node)
                throw error
            }
        } catch {
            refuse(error)
        }
    }

    private func refuse(_ refusal: Refusal) {
        write(FrameKind.refusal) { refusal.write(to: &$0) }
        ended(.mistrusted(refusal))
    }

    private func write(_ kind: UInt8, payload: (inout ByteBuffer) -> Void) {
        var frame = channel.allocator.buffer(capacity: 128)
        FrameHeader.append(kind: kind, to: &frame, payload: payload)
        channel.writeAndFlush(frame, promise: nil)
        liveness.noteSent()
    }

    // MARK: timeouts and closing

    func tick() {
        switch phase {
        case .awaitingHello(let deadline):
            if network.now >= deadline { ended(.handshakeTimedOut) }
        case .open:
            switch liveness.tick() {
            case .nothing: break
            case .sendKeepAlive:
                if !isCut && channel.isWritable { write(FrameKind.keepAlive) { _ in } }
            case .giveUp: ended(.silent)
            }
        case .ended: break
        }
    }

    func ended(_ failure: LinkFailure) {
        let before = phase
        guard isReading else { return }
        phase = .ended
        channel.close(promise: nil)
        if case .open(let inbound) = before {
            network.ended(self, inbound, failure)
        } else {
            network.ended(self, nil, failure)
        }
    }
}
