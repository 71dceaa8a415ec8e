package import NIOCore
import NIOPosix

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Puts work off until its event loop has looked at its sockets.
///
/// The loop doesn't look while a task is due, and under load a short timer is due before the tasks ahead of it are done.
/// So a byte goes through a pipe, and comes back with all else that there is to read.
package final class LoopRest {
    private let eventLoop: any EventLoop
    private let byte = ByteBuffer(bytes: [0])
    private var channel: (any Channel)?
    private var isOpening = false
    private var isClosed = false
    private var work: (() -> Void)?

    package init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// Makes the pipe; the first rest does so too, but has to do without where the process is out of descriptors.
    @discardableResult
    package func open() -> EventLoopFuture<Void> {
        guard channel == nil, !isOpening else { return eventLoop.makeSucceededVoidFuture() }
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else {
            let error = IOError(errnoCode: errno, reason: "pipe")
            goOn()
            return eventLoop.makeFailedFuture(error)
        }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        isOpening = true
        return NIOPipeBootstrap(group: eventLoop)
            .takingOwnershipOfDescriptors(input: ends[0], output: ends[1])
            .assumeIsolated()
            .flatMapThrowing { [self] in
                try $0.pipeline.syncOperations.addHandler(Reader(rest: self))
                channel = $0
                if isClosed { close() } else if work != nil { $0.writeAndFlush(byte, promise: nil) }
            }
            .always { [self] _ in
                isOpening = false
                if channel == nil { goOn() }
            }
            .nonisolated()
    }

    /// From now on work goes on without a look.
    package func close() {
        isClosed = true
        channel?.close(promise: nil)
        channel = nil
        goOn()
    }

    /// Replaces the work of a rest that has begun.
    package func take(then next: @escaping () -> Void) {
        let hasBegun = work != nil
        work = next
        guard !hasBegun else { return }
        guard !isClosed else { return goOn() }
        guard let channel else {
            open()
            return
        }
        channel.writeAndFlush(byte, promise: nil)
    }

    /// Behind the other sockets of this look.
    private func goOn() {
        guard work != nil else { return }
        eventLoop.assumeIsolated().execute { [self] in work.take()?() }
    }

    private final class Reader: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private let rest: LoopRest

        init(rest: LoopRest) { self.rest = rest }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) { rest.goOn() }
    }
}
