package import Foundation
import Synchronization

/// A child process that this process starts, monitors, signals and reaps.
///
/// The child's standard input is a pipe from the parent. However the parent dies, the pipe closes and the child notices
/// (see ``ParentWatch``). The child has its own process group, so Ctrl-C on the terminal reaches only the parent.
package final class ChildProcess: Sendable {
    /// The child's process id, which can't be reused until the child has been reaped.
    package let pid: pid_t
    private let state: Mutex<State>

    private struct State {
        var pipe: Int32
        /// The status from `waitpid` once the child has been reaped.
        ///
        /// After that, its id may belong to another process.
        var exitStatus: Int32?
    }

    private init(pid: pid_t, pipe: Int32) {
        self.pid = pid
        state = Mutex(State(pipe: pipe))
    }

    deinit {
        state.withLock { state in
            if state.pipe >= 0 { close(state.pipe) }
        }
    }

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
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else {
            throw CommandFailure("could not create a pipe: \(String(cString: strerror(errno)))")
        }
        markOpenFilesCloseOnExec()
        var spawn = SpawnSettings(input: ends[0], output: output, errors: errors)
        defer {
            close(ends[0])
            spawn.destroy()
        }
        var pid: pid_t = 0
        let variables = environment.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        let error = withCStrings([executable] + arguments) { arguments in
            withCStrings(variables) { variables in
                posix_spawn(
                    &pid,
                    executable,
                    &spawn.actions,
                    &spawn.attributes,
                    arguments,
                    variables
                )
            }
        }
        guard error == 0 else {
            close(ends[1])
            throw CommandFailure("can't start \(executable): \(String(cString: strerror(error)))")
        }
        return ChildProcess(pid: pid, pipe: ends[1])
    }

    /// Keeps children from inheriting this process's descriptors.
    ///
    /// Otherwise a child would hold another child's pipe or a listening port open after this process has closed it.
    private static func markOpenFilesCloseOnExec() {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? []
        for file in names.compactMap({ Int32($0) }) where file > STDERR_FILENO {
            _ = fcntl(file, F_SETFD, FD_CLOEXEC)
        }
    }

    /// Whether the child is still running.
    ///
    /// Reading this reaps a child that has exited.
    package var isRunning: Bool {
        state.withLock { state in
            if state.exitStatus != nil { return false }
            var status: Int32 = 0
            guard waitpid(pid, &status, WNOHANG) != 0 else { return true }
            state.exitStatus = status
            return false
        }
    }

    /// The child's exit code, or 128 plus the number of the signal that killed it.
    ///
    /// It is nil while the child runs.
    package var exitCode: Int32? {
        guard !isRunning, let status = state.withLock({ $0.exitStatus }) else { return nil }
        // In the layout of wait(2), the low seven bits are the signal, and the next byte is the exit code.
        let signal = status & 0x7F
        return signal == 0 ? status >> 8 & 0xFF : 128 + signal
    }

    /// Sends a signal to the child, unless it has been reaped.
    package func send(_ signal: Int32) {
        state.withLock { state in
            // The child isn't reaped yet, so its id can't belong to another process.
            if state.exitStatus == nil { _ = Foundation.kill(pid, signal) }
        }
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

/// The `posix_spawn` settings for a child: its input pipe, output files, own process group and default signal handling.
private struct SpawnSettings {
    var actions = posix_spawn_file_actions_t()
    var attributes = posix_spawnattr_t()

    init(input: Int32, output: String, errors: String?) {
        posix_spawn_file_actions_init(&actions)
        posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO)
        let mode = O_WRONLY | O_CREAT | O_APPEND
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, output, mode, 0o644)
        if let errors {
            posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, errors, mode, 0o644)
        } else {
            posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO)
        }
        posix_spawnattr_init(&attributes)
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        for signal in [SIGINT, SIGTERM, SIGPIPE, SIGHUP] { sigaddset(&signals, signal) }
        posix_spawnattr_setsigdefault(&attributes, &signals)
        posix_spawnattr_setpgroup(&attributes, 0)
        let flags = POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF
        posix_spawnattr_setflags(&attributes, Int16(flags))
    }

    mutating func destroy() {
        posix_spawn_file_actions_destroy(&actions)
        posix_spawnattr_destroy(&attributes)
    }
}

/// Calls `body` with the strings as a null-terminated array of C strings.
private func withCStrings<Result>(
    _ texts: [String],
    _ body: ([UnsafeMutablePointer<CChar>?]) -> Result
) -> Result {
    var pointers: [UnsafeMutablePointer<CChar>?] = texts.map { strdup($0) }
    pointers.append(nil)
    defer { for pointer in pointers { free(pointer) } }
    return body(pointers)
}
