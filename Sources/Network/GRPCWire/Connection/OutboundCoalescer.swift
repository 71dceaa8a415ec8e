import NIOCore

/// Merges the many small writes of `NIOHTTP2Handler` into one buffer per flush.
///
/// Each frame arrives as one or two small buffers. Merged, they need only one socket write, and `NIOHTTP2Handler` can
/// reuse its own buffer at once because nothing retains it.
final class OutboundCoalescer: ChannelOutboundHandler {
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    /// Buffers larger than this are passed on without being copied.
    private static let copiedBytesMax = 8 * 1_024
    /// The merged buffer is handed to the channel at this size, so that the channel's writability stays accurate.
    private static let gatheredBytesMax = 64 * 1_024

    /// While this is true, nothing is flushed to the socket unless the connection closes.
    var isHeld = false {
        didSet { if oldValue, !isHeld { send() } }
    }

    private var isGathering = false
    private var gathered = ByteBuffer()
    private var promise: EventLoopPromise<Void>?
    private var context: ChannelHandlerContext?

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        gathered = context.channel.allocator.buffer(capacity: 4 * 1_024)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
    }

    /// Queues a raw frame after all earlier output, bypassing `NIOHTTP2Handler`, and schedules a flush.
    func write(frame: ByteBuffer) {
        gathered.writeImmutableBuffer(frame)
        context?.eventLoop.assumeIsolated().execute { self.send() }
    }

    /// Runs `body`, and holds back any flushes that it causes until `send` is called.
    func gather(_ body: () -> Void) {
        let wasGathering = isGathering
        isGathering = true
        body()
        isGathering = wasGathering
    }

    /// Flushes all buffered output to the socket.
    func send() {
        guard !isHeld, let context else { return }
        passOn(context: context)
        context.flush()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let data = unwrapOutboundIn(data)
        guard case .byteBuffer(let bytes) = data, bytes.readableBytes <= Self.copiedBytesMax else {
            passOn(context: context)
            context.write(wrapOutboundOut(data), promise: promise)
            return
        }
        gathered.writeImmutableBuffer(bytes)
        if let promise { self.promise.setOrCascade(to: promise) }
        if gathered.readableBytes >= Self.gatheredBytesMax { passOn(context: context) }
    }

    func flush(context: ChannelHandlerContext) {
        if !isGathering { send() }
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        isHeld = false
        passOn(context: context)
        context.close(mode: mode, promise: promise)
    }

    private func passOn(context: ChannelHandlerContext) {
        guard gathered.readableBytes > 0 else { return }
        context.write(wrapOutboundOut(.byteBuffer(gathered)), promise: promise.take())
        gathered.clear(minimumCapacity: 4 * 1_024)
    }
}
