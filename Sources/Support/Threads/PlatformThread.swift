import CLinux
import Glibc

/// A thread that may block: never one of Swift's cooperative pool, which must not.
package final class PlatformThread: Sendable {
    /// How much of the processors a thread may claim from others.
    package enum Priority {
        /// For short steps between waits that answers depend on: no more than others, but at once.
        case prompt
        case normal
        /// For work that follows behind the answers, and stops them if it falls too far behind: on a busy machine
        /// it must still get about a quarter of a processor.
        case following
        /// For what somebody waits for who may wait longer than others.
        case modest
        /// For work that nobody waits for.
        ///
        /// With less than all of it Linux more often lets such a thread, once it has its turn, keep a
        /// whole slice of milliseconds while one that answers clients waits.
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

        /// Lets go of the body, and of all that it holds, before it returns.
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
        precondition(code == 0, "no thread can be made: error \(code)")
        pthread_detach(thread)
    }

    /// Waits until the thread's body has returned, and what it held is gone: files that it had open are closed.
    package func join() {
        isRunning.wait { $0 ? nil : () }
    }

    /// See ``join()``; false if the time was over before.
    package func join(within limit: Duration) -> Bool {
        isRunning.wait(timeout: limit) { $0 ? nil : true } == true
    }

    /// Of the calling thread.
    ///
    /// A thread that wakes takes the processor from one that has asked for longer turns.
    package static func set(_ priority: Priority) {
        switch priority {
        case .prompt: estoque_ask_for_slice(200, false)
        case .normal: break
        case .following: lowerPriority(niceness: 5)
        case .modest: lowerPriority(niceness: 10)
        case .background: lowerPriority(niceness: 19)
        }
    }

    /// On Linux a "process" of `setpriority` is a thread, and 0 the calling one; failing to lower it
    /// harms nobody.
    private static func lowerPriority(niceness: CInt) {
        _ = setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, niceness)
        estoque_ask_for_slice(4_000, true)
    }

    /// Names the thread through its file, the one way that needs no GNU extension; it may fail.
    private static func setName(_ name: String) {
        let descriptor = open("/proc/thread-self/comm", O_WRONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        let name = Array(name.utf8.prefix(15))
        _ = write(descriptor, name, name.count)
        close(descriptor)
    }
}
