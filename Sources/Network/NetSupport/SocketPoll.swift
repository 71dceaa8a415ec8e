import NIOCore
import NIOPosix

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Defers work until its event loop has polled its sockets.
///
/// NIO doesn't poll while a task is due, and under load even a short timer is due before the tasks ahead of it are done.
/// So a byte goes through a pipe, and comes back together with everything else that is ready to be read.
/// Without a pipe (the process is out of descriptors, or the loop is shutting down) the work runs as a plain task.
final class SocketPoll {
    private let eventLoop: any EventLoop
    private let byte = ByteBuffer(bytes: [0])
    private var channel: (any Channel)?
    private var opening: EventLoopFuture<Void>?
    private var waiting: [() -> Void] = []

    init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// Opens the pipe, unless it is open already; it closes with the event loop.
    @discardableResult
    func open() -> EventLoopFuture<Void> {
        if let opening { return opening }
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else {
            let error = IOError(errnoCode: errno, reason: "pipe")
            resume()
            return eventLoop.makeFailedFuture(error)
        }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        let opened = NIOPipeBootstrap(group: eventLoop)
            .takingOwnershipOfDescriptors(input: ends[0], output: ends[1])
            .assumeIsolated()
            .flatMapThrowing { [self] in
                try $0.pipeline.syncOperations.addHandler(Reader(poll: self))
                channel = $0
            }
            .nonisolated()
        opening = opened
        opened.assumeIsolated().whenComplete { [self] _ in
            if !waiting.isEmpty { signal() }
        }
        return opened
    }

    func whenPolled(_ work: @escaping () -> Void) {
        waiting.append(work)
        guard waiting.count == 1 else { return }
        if opening == nil { open() } else { signal() }
    }

    private func signal() {
        if let channel { channel.writeAndFlush(byte, promise: nil) } else { resume() }
    }

    /// Runs the waiting work in a new task, so that the other sockets of this poll are read first.
    private func resume() {
        guard !waiting.isEmpty else { return }
        eventLoop.assumeIsolated().execute { [self] in
            let due = waiting
            waiting = []
            for work in due { work() }
        }
    }

    private final class Reader: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private let poll: SocketPoll

        init(poll: SocketPoll) { self.poll = poll }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) { poll.resume() }

        func channelInactive(context: ChannelHandlerContext) {
            poll.channel = nil
            poll.resume()
        }
    }
}
