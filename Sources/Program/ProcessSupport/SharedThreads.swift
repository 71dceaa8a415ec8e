import NIOCore

/// NIO's event loops and pool of threads that the whole process shares.
package enum SharedThreads {
    /// Before their first use, and once.
    ///
    /// NIO would make one of each for every processor, and a loop has three files open: on a large server more than
    /// a process may have. With a single processor, one wait for a disk would hold up the whole pool.
    package static func limit() {
        let count = min(max(System.coreCount, 2), 4)
        NIOSingletons.groupLoopCountSuggestion = count
        NIOSingletons.blockingPoolThreadCountSuggestion = count
    }
}
