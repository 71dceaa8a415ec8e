import NIOPosix
import Synchronization

/// A piece of a call's work that waits for the one thread beside the event loops.
///
/// One thread, so that what long messages unfold into is in memory once, and processors are left for the loops.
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

    /// Unless it has begun, it isn't done, and what it holds is let go now.
    func drop() { _ = take() }

    private func take() -> (@Sendable () -> Void)? { work.withLock { $0.take() } }
}
