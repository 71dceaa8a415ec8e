import ArgumentParser
import Foundation
import Logging
import Node
import RaftLog
import Threads

/// The directory that `--volumes` names, as a start finds it.
///
/// Nodes share it, so all find it gone at once, as when its server is the last to come back after a power cut. That
/// keeps none from starting that has used it before; for any other it is a mistake in the settings.
struct VolumesDirectory {
    private let path: String
    private let data: DataDirectory
    /// Nil: it doesn't answer.
    private let isWritable: Bool?

    init(_ path: String, of data: DataDirectory, timeout: Duration) throws {
        (self.path, self.data) = (path, data)
        isWritable = IOWorker(name: "shelf-check", timeout: timeout)
            .call { FileManager.default.isWritableFile(atPath: path + "/.") }
        guard isWritable != false || wasUsed else {
            throw ValidationError(
                "--volumes \(path): there is no such directory, or this user may not write into it"
            )
        }
    }

    private var wasUsed: Bool {
        (try? PosixFileSystem().contents(of: data.shelf)) == Array(path.utf8)
    }

    /// Once the node has its data directory.
    func noteStart(_ logger: Logger) {
        guard isWritable == true else {
            return logger.warning(
                "the directory of volumes is out of reach: old history is missing until it is back",
                metadata: ["directory": "\(path)"]
            )
        }
        // Earlier releases left volumes readable. The share may be slow, and each node changes the files that it owns.
        PlatformThread(name: "volume-modes") { [path] in
            _ = PrivateFiles.restrict(["*.volume*"], in: path)
        }
        // A node starts on a full disk too; the next start writes it.
        if !wasUsed {
            try? PosixFileSystem().replace(data.shelf, in: data.path, with: Array(path.utf8))
        }
    }
}
