import Foundation
import Synchronization
import SystemPackage

/// A child process that decompresses a file with `gzip -dc` or `xz -dc`.
///
/// The child shares this process's file descriptor, so the descriptor's offset shows its progress. If this process
/// dies, the child's output pipe closes and the child exits.
final class Decompressor: Sendable {
    /// The pipe from which the decompressed bytes are read.
    let output: FileDescriptor
    /// The size of the compressed file.
    let bytes: Int?
    private let file: FileDescriptor
    private let compression: Compression
    private let name: String
    private let child: Mutex<pid_t?>

    /// Starts decompressing `file` from its beginning, whatever its offset is.
    ///
    /// `name` is used in error messages.
    /// Throws if the decompression program is missing or can't be started.
    init(_ compression: Compression, _ file: FileDescriptor, name: String) throws(ByteSourceError) {
        self.compression = compression
        self.file = file
        self.name = name
        let ends: (readEnd: FileDescriptor, writeEnd: FileDescriptor)
        do {
            bytes = Int(try file.seek(offset: 0, from: .end))
            try file.seek(offset: 0, from: .start)
            ends = try FileDescriptor.pipe()
        } catch {
            throw ByteSourceError(description: "\(name) can't be read: \(error)")
        }
        _ = fcntl(ends.readEnd.rawValue, F_SETFD, FD_CLOEXEC)
        _ = fcntl(ends.writeEnd.rawValue, F_SETFD, FD_CLOEXEC)
        output = ends.readEnd
        var pid: pid_t = 0
        let error = Self.spawn(compression.rawValue, from: file, to: ends.writeEnd, &pid)
        try? ends.writeEnd.close()
        guard error == 0 else {
            try? output.close()
            throw ByteSourceError(
                description: error == ENOENT
                    ? "\(name) is compressed with \(compression.rawValue), which is not installed here"
                    : "\(compression.rawValue) can't be started: \(String(cString: strerror(error)))"
            )
        }
        child = Mutex(pid)
    }

    /// The number of compressed bytes that the child has read so far.
    var bytesRead: Int? { (try? file.seek(offset: 0, from: .current)).map { Int($0) } }

    /// Call this when the output ends.
    ///
    /// It throws unless the child decompressed the whole file.
    func checkEnd() throws(ByteSourceError) {
        // Both programs exit with 2 after printing a warning, and their output is then complete.
        guard let status = reap(), ![0, 2 << 8].contains(status) else { return }
        throw ByteSourceError(
            description:
                "\(name) can't be fully decompressed: \(compression.rawValue) reports that it is damaged or truncated"
        )
    }

    /// Stops the child, even if it hasn't finished, and reaps it.
    func close() {
        // Closing the pipe kills the child with SIGPIPE at its next write.
        try? output.close()
        _ = reap()
    }

    /// Waits for the child to exit, and returns its status, or nil if it has already been reaped.
    private func reap() -> Int32? {
        child.withLock { child in
            guard let pid = child else { return nil }
            child = nil
            var status: Int32 = 0
            while waitpid(pid, &status, 0) < 0, errno == EINTR {}
            return status
        }
    }

    private static func spawn(
        _ program: String,
        from input: FileDescriptor,
        to output: FileDescriptor,
        _ pid: inout pid_t
    ) -> Int32 {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, input.rawValue, STDIN_FILENO)
        posix_spawn_file_actions_adddup2(&actions, output.rawValue, STDOUT_FILENO)
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        sigaddset(&signals, SIGPIPE)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        posix_spawnattr_setflags(
            &attributes,
            Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF)
        )
        let arguments: [UnsafeMutablePointer<CChar>?] = [strdup(program), strdup("-dc"), nil]
        defer { for argument in arguments { free(argument) } }
        return posix_spawnp(&pid, program, &actions, &attributes, arguments, environ)
    }
}
