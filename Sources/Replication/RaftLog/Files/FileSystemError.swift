/// A failed file system call, with its operation, path and cause.
package struct FileSystemError: Error, Hashable, CustomStringConvertible {
    /// The call that failed.
    package enum Operation: String, Sendable {
        case createDirectory = "create directory"
        case open
        case stat
        case rename
        case remove
        case list
        case read
        case write
        case truncate
        case sync
        case syncDirectory = "sync directory"
        case lock
    }

    /// The cause of a failure, distinguished only as far as callers react differently.
    package enum Reason: Hashable, Sendable {
        /// There is no such file.
        case notFound
        /// The disk or the quota is full.
        case noSpace
        /// The process or the machine has reached its limit of open files, which is not a disk failure.
        case tooManyFiles
        /// Any other error, with the operating system's message.
        case other(String)
    }

    package let operation: Operation
    package let path: String
    package let reason: Reason

    package init(_ operation: Operation, _ path: String, _ reason: Reason) {
        self.operation = operation
        self.path = path
        self.reason = reason
    }

    package var description: String {
        let explanation =
            switch reason {
            case .notFound: "no such file"
            case .noSpace: "no space left"
            case .tooManyFiles: "too many open files"
            case .other(let text): text
            }
        return "\(operation.rawValue) \(path): \(explanation)"
    }
}
