import Foundation
import Synchronization

/// Writes to standard output and standard error.
package enum Terminal {
    /// Whether anything has been written to standard output, and whether writing has failed.
    package enum OutputState: Equatable {
        case unused
        case written
        /// The reader closed the pipe, as in `estoque … | head -1`.
        ///
        /// This is not a failure.
        case closed
        /// A write failed, for example on a full disk.
        case failed(errno: Int32)
    }

    private static let output = Mutex(OutputState.unused)

    package static var outputState: OutputState { output.withLock { $0 } }

    /// Prints a line of the command's result on standard output.
    package static func out(_ text: String) {
        output.withLock { state in
            guard state == .unused || state == .written else { return }
            switch write(text + "\n", to: STDOUT_FILENO) {
            case nil: state = .written
            case EPIPE, EBADF: state = .closed
            case let code?: state = .failed(errno: code)
            }
        }
    }

    /// Prints a line of progress, a warning or an error on standard error.
    package static func err(_ text: String) {
        write(text + "\n", to: STDERR_FILENO)
    }

    /// Rewrites the line that the cursor is on.
    package static func rewriteLine(_ text: String) {
        write("\r\u{1B}[K" + text, to: STDERR_FILENO)
    }

    /// Writes all of the text, or returns the error number.
    @discardableResult
    private static func write(_ text: String, to descriptor: Int32) -> Int32? {
        var rest = Array(text.utf8)[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if errno == EAGAIN {
                // Another process may have made a shared pipe non-blocking.
                var writable = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
                poll(&writable, 1, -1)
            } else if errno != EINTR {
                return errno
            }
        }
        return nil
    }

    package static var errIsTerminal: Bool { isatty(FileHandle.standardError.fileDescriptor) == 1 }
    package static var outIsTerminal: Bool { isatty(FileHandle.standardOutput.fileDescriptor) == 1 }
}
