/// A thread for blocking calls that may never return, such as calls to a network file system.
///
/// Such a call cannot be interrupted, but its caller can stop waiting after a timeout. Calls run in order, including
/// those that have timed out.
package final class IOWorker: Sendable {
    private struct State {
        var waiting: [@Sendable () -> Void] = []
        /// When the running call started; nil if no call is running.
        var begunAt: ContinuousClock.Instant?
        var isDismissed = false
    }

    private let state = Monitor(State())
    private let timeout: Duration

    package init(name: String, timeout: Duration) {
        self.timeout = timeout
        PlatformThread(name: name) { [state] in
            while let call = state.wait(Self.next) { call() }
        }
    }

    deinit { state.update { $0.isDismissed = true } }

    /// Runs `body` on the worker's thread and returns its result, or nil after the timeout.
    ///
    /// If an earlier call is already overdue, it returns nil at once without running `body`.
    package func call<R: Sendable>(_ body: @escaping @Sendable () -> R) -> R? {
        if let begunAt = state.current.begunAt, begunAt + timeout <= .now { return nil }
        let answer = Monitor<R?>(nil)
        later {
            let value = body()
            answer.update { $0 = value }
        }
        return answer.wait(timeout: timeout) { $0 }
    }

    /// Queues `body` without waiting for it; it runs however long the earlier calls take.
    package func later(_ body: @escaping @Sendable () -> Void) {
        state.update { $0.waiting.append(body) }
    }

    /// Returns the next call, `.some(nil)` if the thread should exit, or nil if it should keep waiting.
    private static func next(_ state: inout State) -> (@Sendable () -> Void)?? {
        state.begunAt = state.waiting.isEmpty ? nil : .now
        if !state.waiting.isEmpty { return state.waiting.removeFirst() }
        return state.isDismissed ? .some(nil) : nil
    }
}
