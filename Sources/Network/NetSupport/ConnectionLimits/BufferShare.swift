package import NIOCore

/// What one connection keeps of a ``BufferBudget``, until it closes; confined to its event loop.
package final class BufferShare {
    /// Bytes are counted in such steps, and not at all up to the first, so that few calls take a lock.
    package static let stepBytes = 16 << 10

    /// `TCP_NOTSENT_LOWAT` of Linux.
    private static let unsentOption = NIOBSDSocket.Option(rawValue: 25)
    /// The kernel would take megabytes for each who doesn't read, until it has none left for a node's peers.
    ///
    /// What is on its way to a reader isn't bounded by this.
    private static let unsentBytes: SocketOptionValue = 64 << 10

    private let budget: BufferBudget
    /// Nil once it has closed.
    private var tracked: TrackedConnection?
    private var bytes = 0

    package init(of budget: BufferBudget, for tracked: TrackedConnection) {
        self.budget = budget
        self.tracked = tracked
        let channel = tracked.channel
        #if os(Linux)
        // A socket that refuses it has ended.
        try? channel.syncOptions?.setOption(.tcpOption(Self.unsentOption), value: Self.unsentBytes)
        #endif
        channel.closeFuture.assumeIsolated().whenComplete { _ in
            self.tracked = nil
            budget.forget(channel)
        }
    }

    /// The connection keeps so many bytes more, or fewer.
    package func add(_ more: Int) {
        let before = counted
        bytes += more
        guard let tracked else { return }
        if tracked.hasBufferedBytes != (bytes > 0) { tracked.hasBufferedBytes.toggle() }
        if counted != before { budget.set(counted, for: tracked.channel) }
    }

    private var counted: Int {
        bytes > Self.stepBytes ? (bytes + Self.stepBytes - 1) / Self.stepBytes * Self.stepBytes : 0
    }

    /// Counts bytes until the write that is given this promise is through.
    ///
    /// All of them until then: the last piece of a buffer keeps the whole.
    package func promise(buffering bytes: Int) -> EventLoopPromise<Void>? {
        guard let eventLoop = tracked?.channel.eventLoop else { return nil }
        let promise = eventLoop.makePromise(of: Void.self)
        add(bytes)
        promise.futureResult.assumeIsolated().whenComplete { _ in self.add(-bytes) }
        return promise
    }

    /// Short answers aren't counted: few of them make the channel unwritable, and then no more are made.
    package func promise(ifLong bytes: Int) -> EventLoopPromise<Void>? {
        bytes > Self.stepBytes ? promise(buffering: bytes) : nil
    }
}
