import Threads

/// Allocates the next segment before it is needed, so that the writer does not wait for megabytes of zeros.
///
/// Without a background thread, as in the simulator, a segment is allocated on demand.
final class SegmentPreallocator: Sendable {
    private enum State: Sendable {
        case idle
        case requested(UInt64)
        case preparing(UInt64)
        case ready(UInt64, any LogFile)
        case failed(UInt64, FileSystemError)
        case closed
    }

    private let directory: LogDirectory
    private let segmentBytes: Int
    private let retryInterval: Duration
    private let monitor: Monitor<State>

    /// Creates a preallocator; `prepared` is an unused segment that an earlier process allocated, if any.
    init(directory: LogDirectory, limits: LogLimits, prepared: (UInt64, any LogFile)?) {
        self.directory = directory
        segmentBytes = limits.segmentBytes
        retryInterval = limits.spaceRetryInterval
        monitor = Monitor(prepared.map { .ready($0.0, $0.1) } ?? .idle)
    }

    /// Has the background thread allocate a segment, unless one is already allocated or in progress.
    func prepareAhead(_ number: UInt64) {
        // This runs after every sync, and `update` would wake the background thread each time.
        guard case .idle = monitor.current else { return }
        monitor.update { state in
            if case .idle = state { state = .requested(number) }
        }
    }

    /// Whether the next segment is allocated, so that ``take(_:)`` returns at once.
    var isReady: Bool {
        if case .ready = monitor.current { true } else { false }
    }

    /// Deletes the spare files, after waiting for an allocation that may be reusing one of them.
    func removeSpares() throws(FileSystemError) {
        try monitor.wait { state -> Result<Void, FileSystemError>? in
            if case .preparing = state { return nil }
            return Result { () throws(FileSystemError) in try directory.removeSpares() }
        }.get()
    }

    /// The error of the last attempt to allocate the next segment, if that attempt failed.
    var failure: FileSystemError? {
        if case .failed(_, let error) = monitor.current { error } else { nil }
    }

    /// Returns the segment's file, allocating it now unless it was preallocated.
    func take(_ number: UInt64) throws(FileSystemError) -> any LogFile {
        let ready: (any LogFile)? =
            monitor.wait { state -> (any LogFile)?? in
                switch state {
                case .preparing(number):
                    return nil
                case .ready(number, let file):
                    state = .idle
                    return .some(file)
                default:
                    // Claim the segment, so that the background thread doesn't write the same file.
                    state = .preparing(number)
                    return .some(nil)
                }
            }
        if let ready { return ready }
        do {
            let file = try directory.createSegment(number, bytes: segmentBytes)
            monitor.update { if case .preparing = $0 { $0 = .idle } }
            return file
        } catch {
            monitor.update { if case .preparing = $0 { $0 = .failed(number, error) } }
            throw error
        }
    }

    /// Runs the background thread's loop, which allocates the requested segments until ``close()``.
    func prepareUntilClosed() {
        while let number = nextRequest() {
            do {
                let file = try directory.createSegment(number, bytes: segmentBytes)
                monitor.update { if case .preparing = $0 { $0 = .ready(number, file) } }
            } catch {
                monitor.update { if case .preparing = $0 { $0 = .failed(number, error) } }
            }
        }
    }

    /// Stops the background thread once it has finished its current segment.
    func close() { monitor.update { $0 = .closed } }

    /// Waits for the next segment to allocate, retrying a failed one after `retryInterval`; returns nil once closed.
    private func nextRequest() -> UInt64? {
        while true {
            let request = monitor.wait(timeout: retryInterval) { state -> UInt64?? in
                switch state {
                case .requested(let number):
                    state = .preparing(number)
                    return .some(number)
                case .closed: return .some(nil)
                default: return nil
                }
            }
            if let request { return request }
            let retry = monitor.update { state -> UInt64? in
                guard case .failed(let number, _) = state else { return nil }
                state = .preparing(number)
                return number
            }
            if let retry { return retry }
        }
    }
}
