import Synchronization

/// The `OffsetIndex` behind a mutex, shared by the log's writer and its readers.
final class SharedIndex: Sendable {
    private let index: Mutex<OffsetIndex>

    init(_ index: OffsetIndex) { self.index = Mutex(index) }

    /// Runs `body` with the index locked; `body` must not do anything slow.
    func withLock<Result: Sendable>(_ body: (inout OffsetIndex) -> Result) -> Result {
        index.withLock { body(&$0) }
    }
}
