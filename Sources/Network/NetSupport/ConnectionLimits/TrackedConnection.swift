package import NIOCore
import Synchronization

/// Tracks for the ``ConnectionLimiter`` whether a connection is busy or idle.
///
/// It is confined to the connection's event loop.
package final class TrackedConnection {
    /// The time since which a connection has been idle, readable from any thread.
    final class IdleSince: Sendable {
        private let nanoseconds = Atomic<UInt64>(0)

        /// The distant future while it is at work.
        var since: NIODeadline {
            get { .uptimeNanoseconds(nanoseconds.load(ordering: .relaxed)) }
            set { nanoseconds.store(newValue.uptimeNanoseconds, ordering: .relaxed) }
        }
    }

    package let channel: any Channel
    let idleSince = IdleSince()

    /// Between the head of a request and the end of its answer.
    package var isServingRequest = false { didSet { changed() } }
    /// Its ``BufferShare`` isn't empty.
    var hasBufferedBytes = false { didSet { changed() } }

    /// Idle from now on: who never says a word is so from the start.
    package init(_ channel: any Channel) {
        self.channel = channel
        changed()
    }

    package var isIdle: Bool { !isServingRequest && !hasBufferedBytes }

    private func changed() { idleSince.since = isIdle ? channel.eventLoop.now : .distantFuture }
}
