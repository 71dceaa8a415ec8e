import NIOCore
import NIOSSL

/// Accepts both TLS and plain text on one port, by inspecting the first byte that the client sends.
///
/// The server's writes are buffered until that byte has arrived.
final class TLSDetectionHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The TLS record type that begins every handshake.
    private static let handshake: UInt8 = 22

    private let context: NIOSSLContext
    private var isOpen = false
    private var waiting: [(data: NIOAny, promise: EventLoopPromise<Void>?)] = []
    private var mustFlush = false

    init(_ context: NIOSSLContext) { self.context = context }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isOpen, let first = unwrapInboundIn(data).readableBytesView.first else {
            context.fireChannelRead(data)
            return
        }
        isOpen = true
        let pipeline = context.pipeline.syncOperations
        guard first == Self.handshake else {
            release(context)
            context.fireChannelRead(data)
            pipeline.removeHandler(self, promise: nil)
            return
        }
        do {
            try context.pipeline.secure(NIOSSLServerHandler(context: self.context))
        } catch {
            context.fireErrorCaught(error)
            context.close(promise: nil)
            return
        }
        release(context)
        // Replay the bytes from the start of the pipeline, so that they pass through the new TLS handler.
        pipeline.fireChannelRead(data)
        pipeline.removeHandler(self, promise: nil)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if isOpen {
            context.write(data, promise: promise)
        } else {
            waiting.append((data, promise))
        }
    }

    func flush(context: ChannelHandlerContext) {
        if isOpen { context.flush() } else { mustFlush = true }
    }

    private func release(_ context: ChannelHandlerContext) {
        for (data, promise) in waiting { context.write(data, promise: promise) }
        waiting = []
        if mustFlush { context.flush() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        for (_, promise) in waiting { promise?.fail(ChannelError.ioOnClosedChannel) }
        waiting = []
        context.fireChannelInactive()
    }
}
