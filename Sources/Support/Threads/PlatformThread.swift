import CLinux
import Glibc

/// An operating system thread for blocking work, which must never run on Swift's cooperative pool.
package final class PlatformThread: Sendable {
    /// A thread's CPU scheduling priority.
    package enum Priority {
        /// For short steps that clients' answers wait for: a normal share of CPU, but scheduled at once on waking.
        case prompt
        case normal
        /// For work that trails the answers and blocks them if it lags too far; it gets about a quarter of a busy CPU.
        case following
        /// For work whose caller can wait longer than other clients can.
        case modest
        /// For work that no client waits for, at the maximum niceness.
        ///
        /// With a lower niceness, Linux more often lets such a thread run for a slice of several milliseconds while a
        /// thread that answers clients waits.
        case background
    }

    private final class Start {
        private let isRunning: Monitor<Bool>
        private var body: (() -> Void)?

        init(_ isRunning: Monitor<Bool>, _ body: @escaping () -> Void) {
            self.isRunning = isRunning
            self.body = body
        }

        func run() {
            runBody()
            isRunning.update { $0 = false }
        }

        /// Runs the body, and releases it with everything that it captured before returning.
        @inline(never)
        private func runBody() {
            body?()
            body = nil
        }
    }

    private let isRunning = Monitor(true)

    /// Runs `body` on a new thread; `name` (15 bytes at most) is what debuggers and `top -H` show.
    @discardableResult
    package init(
        name: String,
        priority: Priority = .normal,
        _ body: sending @escaping () -> Void
    ) {
        let start = Start(isRunning) {
            Self.setName(name)
            Self.set(priority)
            body()
        }
        var thread = pthread_t()
        let code = pthread_create(
            &thread,
            nil,
            { start in
                if let start { Unmanaged<Start>.fromOpaque(start).takeRetainedValue().run() }
                return nil
            },
            Unmanaged.passRetained(start).toOpaque()
        )
        precondition(code == 0, "can't create a thread: error \(code)")
        pthread_detach(thread)
    }

    /// Waits until the thread's body has returned and released what it captured, so that its files are closed.
    package func join() {
        isRunning.wait { $0 ? nil : () }
    }

    /// Waits as ``join()`` does, but at most for `limit`; returns false on a timeout.
    package func join(within limit: Duration) -> Bool {
        isRunning.wait(timeout: limit) { $0 ? nil : true } == true
    }

    /// Sets the priority of the calling thread.
    ///
    /// This includes its time slice, because a thread that wakes preempts one that has requested longer slices.
    package static func set(_ priority: Priority) {
        switch priority {
        case .prompt: estoque_ask_for_slice(200, false)
        case .normal: break
        case .following: lowerPriority(niceness: 5)
        case .modest: lowerPriority(niceness: 10)
        case .background: lowerPriority(niceness: 19)
        }
    }

    /// Lowers the calling thread's priority, ignoring a failure.
    ///
    /// On Linux, `setpriority` with process 0 affects only the calling thread.
    private static func lowerPriority(niceness: CInt) {
        _ = setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, niceness)
        estoque_ask_for_slice(4_000, true)
    }

    /// Names the thread through `/proc`, the only way that needs no GNU extension; a failure is ignored.
    private static func setName(_ name: String) {
        let descriptor = open("/proc/thread-self/comm", O_WRONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        let name = Array(name.utf8.prefix(15))
        _ = write(descriptor, name, name.count)
        close(descriptor)
    }
}
