import NIOCore

/// The NIO event loops and thread pool that the whole process shares.
package enum SharedThreads {
    /// Limits the shared event loops and the thread pool to between two and four threads each.
    ///
    /// Call it once, before either is used.
    ///
    /// By default NIO creates one of each per core. Each loop holds three file descriptors, which can exceed the limit
    /// on a large server. With a single core, one wait for the disk would block the whole pool.
    package static func limit() {
        let count = min(max(System.coreCount, 2), 4)
        NIOSingletons.groupLoopCountSuggestion = count
        NIOSingletons.blockingPoolThreadCountSuggestion = count
    }
}
