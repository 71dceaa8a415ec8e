package import Raft

/// An error of the log on disk; after most of these the node must stop.
package enum LogError: Error, Hashable, CustomStringConvertible {
    /// The disk failed, so the data that was being written may or may not be on it.
    case disk(FileSystemError)
    /// The disk is full; a running log waits for free space and retries, unless the error came from a sync.
    case noSpace(FileSystemError)
    /// Another process has the directory open.
    case locked(directory: String)
    /// The directory belongs to another cluster.
    case wrongCluster(directory: String, found: LogIdentity.Cluster, expected: LogIdentity.Cluster)
    /// The directory belongs to another node.
    case wrongNode(directory: String, found: NodeID, expected: NodeID)
    /// A file has a format version that this release does not know.
    case unsupportedFormat(file: String, version: UInt16)
    /// Data that had been made durable is now missing or corrupt.
    case damaged(LogDamage)
    /// An earlier failure, described here, has stopped all writing.
    case poisoned(by: String)
    /// The requested entry was dropped by a compaction or a snapshot install.
    case compacted(first: LogIndex)
    /// The state machine's files could not be replaced with those of a snapshot.
    case installFailed(String)
    /// A batch is larger than the limits allow.
    case tooLarge(bytes: Int, limit: Int)
    /// A batch is inconsistent with the log written so far, which is a bug in the caller.
    case outOfOrder(String)

    /// Classifies a file system error as either a full disk or a disk failure.
    init(_ error: FileSystemError) {
        self = error.reason == .noSpace ? .noSpace(error) : .disk(error)
    }

    package var description: String {
        switch self {
        case .disk(let error) where error.reason == .tooManyFiles: error.description
        case .disk(let error) where error.reason != .noSpace: "the log's disk failed: \(error)"
        case .disk(let error), .noSpace(let error): "the log's disk is full: \(error)"
        case .locked(let directory): "another process uses the data directory \(directory)"
        case .wrongCluster(let directory, let found, let expected):
            "the data directory \(directory) belongs to cluster \(found), not to \(expected)"
        case .wrongNode(let directory, let found, let expected):
            "the data directory \(directory) belongs to node \(found), not to \(expected)"
        case .unsupportedFormat(let file, let version):
            """
            \(file) has format version \(version), which this release does not know: start the release that wrote it, \
            or, if the file is damaged, \(LogDamage.remedy)
            """
        case .damaged(let damage): damage.description
        case .poisoned(let first): "the log stopped after an earlier failure: \(first)"
        case .compacted(let first): "the log begins at \(first)"
        case .installFailed(let reason): "a snapshot could not be installed: \(reason)"
        case .tooLarge(let bytes, let limit):
            "a batch of \(bytes) bytes exceeds the limit of \(limit)"
        case .outOfOrder(let detail): "a batch is inconsistent with the log: \(detail)"
        }
    }
}

/// The location and nature of corruption in the log.
package struct LogDamage: Hashable, Sendable, CustomStringConvertible {
    package let file: String
    /// The byte offset of the damage within the file.
    package let offset: Int
    /// A description of the damage.
    package let detail: String

    /// The advice to the operator, which is to replace the node, since a damaged log can't be repaired.
    ///
    /// The advice is not to delete the directory, because it may hold the last copy of the data.
    package static let remedy =
        """
        keep this data directory aside, and replace this node with a new one that has a new name (`estoque cluster \
        replace`); if the directory was copied while its node was running, stop that node and copy it again
        """

    package var description: String {
        "damaged log: \(file) at byte \(offset): \(detail); \(Self.remedy)"
    }
}
