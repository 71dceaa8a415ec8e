package import NIOCore

/// One connection's usage of a ``BufferBudget``, until it closes; confined to the connection's event loop.
package final class BufferShare {
    /// Usage is rounded up to multiples of this, and ignored up to the first multiple, so that few calls take the lock.
    package static let stepBytes = 16 << 10

    /// Linux's `TCP_NOTSENT_LOWAT` socket option.
    private static let unsentOption = NIOBSDSocket.Option(rawValue: 25)
    /// The limit on unsent bytes in the kernel's socket buffer, which doesn't limit the bytes in flight.
    ///
    /// Without it, the kernel would buffer megabytes for each stalled client, until it had no memory left for the
    /// node's peers.
    private static let unsentBytes: SocketOptionValue = 64 << 10

    private let budget: BufferBudget
    /// The connection; nil once it has closed.
    private var tracked: TrackedConnection?
    private var bytes = 0

    package init(of budget: BufferBudget, for tracked: TrackedConnection) {
        self.budget = budget
        self.tracked = tracked
        let channel = tracked.channel
        #if os(Linux)
        // Setting the option fails only on a closed socket.
        try? channel.syncOptions?.setOption(.tcpOption(Self.unsentOption), value: Self.unsentBytes)
        #endif
        channel.closeFuture.assumeIsolated().whenComplete { _ in
            self.tracked = nil
            budget.forget(channel)
        }
    }

    /// Adds to the connection's count of buffered bytes; `more` may be negative.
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

    /// Returns a promise for a write, and counts `bytes` as buffered until that write completes.
    ///
    /// All bytes count until then, because a buffer's memory is retained until its last byte is sent.
    package func promise(buffering bytes: Int) -> EventLoopPromise<Void>? {
        guard let eventLoop = tracked?.channel.eventLoop else { return nil }
        let promise = eventLoop.makePromise(of: Void.self)
        add(bytes)
        promise.futureResult.assumeIsolated().whenComplete { _ in self.add(-bytes) }
        return promise
    }

    /// Counts only a long response, because a few short ones already make the channel unwritable, which stops further
    /// ones.
    package func promise(ifLong bytes: Int) -> EventLoopPromise<Void>? {
        bytes > Self.stepBytes ? promise(buffering: bytes) : nil
    }
}
