import NIOPosix
import Synchronization

/// Work of a call that runs on a background thread instead of the event loop.
///
/// There is only one such thread, so that one long message is decoded at a time. That bounds memory and leaves the
/// other processors to the event loops.
final class OffloadedWork: Sendable {
    private static let thread = {
        let pool = NIOThreadPool(numberOfThreads: 1)
        pool.start()
        return pool
    }()

    private let work: Mutex<(@Sendable () -> Void)?>

    init(_ work: @escaping @Sendable () -> Void) {
        self.work = Mutex(work)
        Self.thread.submit { [self] _ in take()?() }
    }

    /// Cancels the work unless it has started, and releases whatever it captured.
    func drop() { _ = take() }

    private func take() -> (@Sendable () -> Void)? { work.withLock { $0.take() } }
}
