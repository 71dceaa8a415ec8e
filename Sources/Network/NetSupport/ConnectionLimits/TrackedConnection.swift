package import NIOCore
import Synchronization

/// Tracks for the ``ConnectionLimiter`` whether a connection is busy or idle.
///
/// It is confined to the connection's event loop.
package final class TrackedConnection {
    /// The time since which a connection has been idle, readable from any thread.
    final class IdleSince: Sendable {
        private let nanoseconds = Atomic<UInt64>(0)

        /// The start of the idle period, or the distant future while the connection is busy.
        var since: NIODeadline {
            get { .uptimeNanoseconds(nanoseconds.load(ordering: .relaxed)) }
            set { nanoseconds.store(newValue.uptimeNanoseconds, ordering: .relaxed) }
        }
    }

    package let channel: any Channel
    let idleSince = IdleSince()

    /// Whether the connection is between a request's head and the end of its response.
    package var isServingRequest = false { didSet { changed() } }
    /// Whether the connection's ``BufferShare`` holds any bytes.
    var hasBufferedBytes = false { didSet { changed() } }

    /// Starts tracking a connection, which counts as idle until its first request.
    package init(_ channel: any Channel) {
        self.channel = channel
        changed()
    }

    package var isIdle: Bool { !isServingRequest && !hasBufferedBytes }

    private func changed() { idleSince.since = isIdle ? channel.eventLoop.now : .distantFuture }
}
