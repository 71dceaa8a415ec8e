import NIOCore
import NetSupport

/// Buffers a server connection's input until the event loop's run queue has time to process it.
///
/// One poll of the sockets may bring a hundred thousand calls, and a leader's heartbeats must not wait for them. Input
/// that is still buffered when the connection closes is dropped, because nobody would receive the responses.
final class WaitingInput: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = NIOAny

    /// The two scheduling groups, for connections that were idle and for those with a backlog, which get equal time.
    ///
    /// So a till doesn't wait behind a hundred busy programs, and a web shop's single connection doesn't wait behind
    /// two thousand tills.
    struct Groups {
        let idle: SchedulingGroup
        let busy: SchedulingGroup

        init(on eventLoop: any EventLoop, budget: TimeAmount = RunQueue.budget) {
            idle = SchedulingGroup(on: eventLoop, budget: budget)
            busy = SchedulingGroup(on: eventLoop, budget: budget)
        }
    }

    /// The number of bytes processed in one step, which is about a hundred of the shortest calls.
    private static let chunkBytes = 4 << 10
    /// Reading from the socket stops when this many bytes are buffered, so that TCP applies backpressure.
    private static let fullBytes = 16 << 10

    private let groups: Groups
    private var context: ChannelHandlerContext?
    /// The buffered input, which is non-nil exactly while the connection has a job in the run queue.
    private var waiting: ByteBuffer?
    private var isReadHeld = false

    init(in groups: Groups) { self.groups = groups }

    private var bytes: Int { waiting?.readableBytes ?? 0 }

    /// Passes one chunk on, and goes to the back of the queue if more is waiting.
    private func passChunk() {
        let length = min(bytes, Self.chunkBytes)
        guard let context, let chunk = waiting?.readSlice(length: length) else { return }
        context.fireChannelRead(wrapInboundOut(chunk))
        context.fireChannelReadComplete()
        if bytes == 0 { waiting = nil }
        if isReadHeld { read(context: context) }
        if waiting != nil { groups.busy.run(passChunk) }
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let buffer = unwrapInboundIn(data)
        guard waiting == nil else {
            waiting?.discardReadBytes()
            waiting?.writeImmutableBuffer(buffer)
            return
        }
        waiting = buffer
        groups.idle.run(passChunk)
    }

    /// Swallows the event, because `passChunk` fires it after each chunk.
    func channelReadComplete(context: ChannelHandlerContext) {}

    func read(context: ChannelHandlerContext) {
        isReadHeld = bytes >= Self.fullBytes
        if !isReadHeld { context.read() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.context = nil
        context.fireChannelInactive()
    }
}
