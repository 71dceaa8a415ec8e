import FreePorts
import LedgerClient
import NIOCore
import NIOPosix
import Synchronization

/// A TCP proxy between a store and the nodes, which the demo can cut to simulate an outage.
///
/// Cutting it affects only the clients that use its addresses instead of the nodes' own.
final class Relay: Sendable {
    private struct State {
        var listeners: [any Channel] = []
        var connections: [ObjectIdentifier: any Channel] = [:]
        var isOpen = false
    }

    /// The addresses on which the relay listens, one for each node.
    let addresses: [NodeAddress]
    private let nodes: [NodeAddress]
    private let state = Mutex(State())

    /// The maximum number of connections, which is more than one agent ever needs.
    private static let connectionsMax = 64

    /// Creates a relay to `nodes`, which stays closed until `open()` is called.
    init(to nodes: [NodeAddress]) throws {
        self.nodes = nodes
        addresses = try FreePorts.take(nodes.count).map {
            NodeAddress(host: "127.0.0.1", port: $0)
        }
    }

    /// Starts to accept and forward connections.
    func open() async throws {
        let isNew = state.withLock { state in
            defer { state.isOpen = true }
            return !state.isOpen
        }
        guard isNew else { return }
        for (address, node) in zip(addresses, nodes) {
            let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .childChannelOption(.autoRead, value: false)
                .childChannelInitializer { [self] in pass($0, on: node) }
                .bind(host: address.host, port: address.port).get()
            state.withLock { $0.listeners.append(listener) }
        }
    }

    /// Closes all connections, and stops accepting new ones.
    func cut() async {
        let channels = state.withLock { state in
            defer { state = State() }
            return state.listeners + state.connections.values
        }
        for channel in channels { try? await channel.close() }
    }

    private func pass(_ near: any Channel, on node: NodeAddress) -> EventLoopFuture<Void> {
        let isTaken = state.withLock { state in
            guard state.isOpen, state.connections.count < Self.connectionsMax else { return false }
            state.connections[ObjectIdentifier(near)] = near
            return true
        }
        let name = ObjectIdentifier(near)
        guard isTaken else {
            return near.eventLoop.makeFailedFuture(ChannelError.ioOnClosedChannel)
        }
        near.closeFuture.whenComplete { [self] _ in
            state.withLock { $0.connections[name] = nil }
        }
        let (nearEnd, farEnd) = RelayEnd.pair()
        do {
            try near.pipeline.syncOperations.addHandler(nearEnd)
        } catch {
            return near.eventLoop.makeFailedFuture(error)
        }
        let end = NIOLoopBound(farEnd, eventLoop: near.eventLoop)
        // Both ends use the same event loop, so they need no lock.
        return ClientBootstrap(group: near.eventLoop)
            .channelOption(.autoRead, value: false)
            .channelInitializer { far in
                far.eventLoop.makeCompletedFuture {
                    try far.pipeline.syncOperations.addHandler(end.value)
                }
            }
            .connect(host: node.host, port: node.port).map { _ in }
    }
}

/// One end of a proxied connection, which passes everything that it reads to the other end.
private final class RelayEnd: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private weak var other: RelayEnd?
    private var context: ChannelHandlerContext?
    /// Whether reading is paused because the other end isn't writable (backpressure).
    private var isHeldUp = false

    /// Creates the two ends of one connection.
    static func pair() -> (RelayEnd, RelayEnd) {
        let (near, far) = (RelayEnd(), RelayEnd())
        near.other = far
        far.other = near
        return (near, far)
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    /// Starts reading once both ends are connected.
    func channelActive(context: ChannelHandlerContext) {
        if let there = other?.context {
            if there.channel.isActive {
                there.read()
                context.read()
            }
        } else {
            // The other end was closed in the meantime.
            context.close(promise: nil)
        }
        context.fireChannelActive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        other?.context?.write(wrapOutboundOut(unwrapInboundIn(data)), promise: nil)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        guard let there = other?.context else { return }
        there.flush()
        if there.channel.isWritable { context.read() } else { isHeldUp = true }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable, let other, other.isHeldUp {
            other.isHeldUp = false
            other.context?.read()
        }
        context.fireChannelWritabilityChanged()
    }

    func channelInactive(context: ChannelHandlerContext) {
        other?.context?.close(promise: nil)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
