import Glibc
import NIOCore
import NIOPosix

/// Puts work off until its event loop has looked at its sockets.
///
/// The loop doesn't look while a task is due, and under load a short timer is due before the tasks ahead of it are done.
/// So a byte goes through a pipe, and comes back with all else that there is to read.
final class LoopRest: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let byte = ByteBuffer(bytes: [0])
    private var channel: (any Channel)?
    private var work: (() -> Void)?

    /// Work that was put off before it goes on then.
    func open(on eventLoop: any EventLoop) -> EventLoopFuture<Void> {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else {
            return eventLoop.makeFailedFuture(IOError(errnoCode: errno, reason: "pipe"))
        }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        return NIOPipeBootstrap(group: eventLoop)
            .takingOwnershipOfDescriptors(input: ends[0], output: ends[1])
            .flatMapThrowing { try $0.pipeline.syncOperations.addHandler(bound.value) }
    }

    /// What was put off is dropped.
    func close() {
        work = nil
        channel?.close(promise: nil)
        channel = nil
    }

    /// Replaces the work of a rest that has begun.
    func take(then next: @escaping () -> Void) {
        if work == nil { channel?.writeAndFlush(byte, promise: nil) }
        work = next
    }

    func handlerAdded(context: ChannelHandlerContext) {
        channel = context.channel
        if work != nil { channel?.writeAndFlush(byte, promise: nil) }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        // Behind the other sockets of this look.
        context.eventLoop.assumeIsolated().execute { [self] in work.take()?() }
    }
}
