import NIOCore
import NetSupport

/// Holds what a server's connection has received until the event loop's run queue has time for it.
///
/// One poll of the sockets may bring a hundred thousand calls, and a leader's heartbeats must not wait for them.
/// What is left when the connection ends is dropped: nobody would get the answers.
final class WaitingInput: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = NIOAny

    /// Connections that were idle and connections with a backlog get equal shares of an event loop.
    ///
    /// So a till doesn't wait for a hundred busy programs, nor a web shop's one connection for two thousand tills.
    struct Groups {
        let idle: SchedulingGroup
        let busy: SchedulingGroup

        init(on eventLoop: any EventLoop, budget: TimeAmount = RunQueue.budget) {
            idle = SchedulingGroup(on: eventLoop, budget: budget)
            busy = SchedulingGroup(on: eventLoop, budget: budget)
        }
    }

    /// About a hundred of the shortest calls.
    private static let chunkBytes = 4 << 10
    /// With so many the socket is left alone, and TCP holds the peer back.
    private static let fullBytes = 16 << 10

    private let groups: Groups
    private var context: ChannelHandlerContext?
    /// It is not nil exactly while the connection has a job in the run queue.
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

    /// `passChunk` fires this event after each chunk.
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
