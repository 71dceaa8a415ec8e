import ArgumentParser
import Foundation
import Logging
import Node
import RaftLog
import Threads

/// The directory given with `--volumes`, and whether it was usable when the node started.
///
/// Nodes may share the directory, so all can find it missing at once, for example while a file server restarts after a
/// power cut. A node that has used the directory before starts anyway. For any other node, a missing directory is a
/// configuration error.
struct VolumesDirectory {
    private let path: String
    private let data: DataDirectory
    /// Whether the directory exists and is writable, or nil if the check timed out.
    private let isWritable: Bool?

    init(_ path: String, of data: DataDirectory, timeout: Duration) throws {
        (self.path, self.data) = (path, data)
        isWritable = IOWorker(name: "shelf-check", timeout: timeout)
            .call { FileManager.default.isWritableFile(atPath: path + "/.") }
        guard isWritable != false || wasUsed else {
            throw ValidationError(
                "--volumes \(path): the directory doesn't exist, or this user has no permission to write to it"
            )
        }
    }

    private var wasUsed: Bool {
        (try? PosixFileSystem().contents(of: data.shelf)) == Array(path.utf8)
    }

    /// Warns if the directory is unreachable, and otherwise records its path in the data directory.
    ///
    /// Call it after the node has started.
    func noteStart(_ logger: Logger) {
        guard isWritable == true else {
            return logger.warning(
                "the volumes directory is unreachable: old history is unavailable until it is back",
                metadata: ["directory": "\(path)"]
            )
        }
        // Earlier releases left volumes readable by all users. Each node fixes the files that it owns, on a separate
        // thread because a network share may be slow.
        PlatformThread(name: "volume-modes") { [path] in
            _ = PrivateFiles.restrict(["*.volume*"], in: path)
        }
        // Ignore errors, because a node must start on a full disk too. The next start tries again.
        if !wasUsed {
            try? PosixFileSystem().replace(data.shelf, in: data.path, with: Array(path.utf8))
        }
    }
}
