import CProgram
import Foundation
import Synchronization
import SystemPackage

/// A child process that this process starts, monitors, signals and reaps.
///
/// The child's standard input is a pipe from the parent. However the parent dies, the pipe closes and the child notices
/// (see ``ParentWatch``). The child has its own process group, so Ctrl-C on the terminal reaches only the parent.
///
/// Foundation's `Process` can't replace this class. Its children inherit the blocked signals of Swift's threads, so
/// that SIGTERM doesn't stop them, and it notices an exit only after all grandchildren have exited too.
package final class ChildProcess: Sendable {
    /// The child's process id, which can't be reused until the child has been reaped.
    package let pid: Int32
    private let pipe: FileDescriptor
    /// The status from `waitpid` once the child has been reaped, after which its id may belong to another process.
    private let status = Mutex<Int32?>(nil)

    private init(pid: pid_t, pipe: FileDescriptor) { (self.pid, self.pipe) = (pid, pipe) }

    deinit { try? pipe.close() }

    /// Starts a program.
    ///
    /// Its standard output is appended to the file `output`, and its standard error to `errors`, or else to `output`
    /// too.
    package static func start(
        _ executable: String,
        _ arguments: [String],
        environment: [String: String],
        output: String,
        errors: String? = nil
    ) throws -> ChildProcess {
        let (input, pipe) = try FileDescriptor.pipe()
        defer { try? input.close() }
        var files = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&files)
        defer { posix_spawn_file_actions_destroy(&files) }
        posix_spawn_file_actions_adddup2(&files, input.rawValue, STDIN_FILENO)
        for (descriptor, path) in [(STDOUT_FILENO, output), (STDERR_FILENO, errors ?? output)] {
            let mode = O_WRONLY | O_CREAT | O_APPEND
            posix_spawn_file_actions_addopen(&files, descriptor, path, mode, 0o644)
        }
        // Otherwise a child would hold another child's pipe or a listening port open after this process has closed it.
        estoque_inherit_no_files(&files)
        var attributes = ownGroupAndDefaultSignals()
        defer { posix_spawnattr_destroy(&attributes) }
        let words = ([executable] + arguments).map { strdup($0) } + [nil]
        let variables = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in words + variables { free(text) } }
        var pid: pid_t = 0
        let error = posix_spawn(&pid, executable, &files, &attributes, words, variables)
        guard error == 0 else {
            try? pipe.close()
            throw CommandFailure("can't start \(executable): \(Errno(rawValue: error))")
        }
        return ChildProcess(pid: pid, pipe: pipe)
    }

    private static func ownGroupAndDefaultSignals() -> posix_spawnattr_t {
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        for signal in [SIGINT, SIGTERM, SIGPIPE, SIGHUP] { sigaddset(&signals, signal) }
        posix_spawnattr_setsigdefault(&attributes, &signals)
        let flags = POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF
        posix_spawnattr_setflags(&attributes, Int16(flags))
        return attributes
    }

    package var isRunning: Bool { exitCode == nil }

    /// The child's exit code, or 128 plus the number of the signal that killed it.
    ///
    /// It is nil while the child runs. Reading this reaps a child that has exited.
    package var exitCode: Int32? {
        status.withLock { status in
            var found: Int32 = 0
            if status == nil, waitpid(pid, &found, WNOHANG) != 0 { status = found }
            // In the layout of wait(2), the low seven bits are the signal, and the next byte is the exit code.
            return status.map { $0 & 0x7F == 0 ? $0 >> 8 & 0xFF : 128 + $0 & 0x7F }
        }
    }

    /// Sends a signal to the child, unless it has been reaped.
    package func send(_ signal: Int32) {
        status.withLock { if $0 == nil { _ = kill(pid, signal) } }
    }

    /// Waits for the child to exit.
    ///
    /// Returns false if it is still running after `limit`.
    package func waitForExit(within limit: Duration) async -> Bool {
        let deadline = ContinuousClock.now + limit
        while isRunning {
            guard ContinuousClock.now < deadline else { return false }
            // Keep waiting even if this task is cancelled, so that the child is not left behind.
            await Uncancelled.sleep(for: .milliseconds(5))
        }
        return true
    }

    /// Stops the child with SIGTERM, and with SIGKILL if it hasn't exited after `limit`.
    package func stop(within limit: Duration) async {
        send(SIGTERM)
        if await waitForExit(within: limit) { return }
        send(SIGKILL)
        _ = await waitForExit(within: .seconds(5))
    }
}
