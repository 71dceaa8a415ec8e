import Foundation
package import Node
import ProcessSupport
import RaftLog
import SystemPackage

/// The empty data directory that a restore fills.
package struct RestoreTarget {
    package let directory: DataDirectory
    private var path: String { directory.path }

    /// Creates the directory, or checks that it is empty, and marks it as unfinished.
    package init(_ path: String) throws {
        directory = DataDirectory(path: path)
        guard !FileManager.default.fileExists(atPath: directory.restoring) else {
            throw CommandFailure("\(path) can't be used: \(DataDirectory.unfinishedRestore)")
        }
        do {
            try PosixFileSystem().createDirectory(path)
            if let name = try contents().first {
                throw CommandFailure(
                    "\(path) is not empty (it contains \(name)); a backup must be restored into an empty directory"
                )
            }
            try PosixFileSystem().replace(directory.restoring, in: path, with: [])
        } catch let error as FileSystemError {
            throw CommandFailure("could not create \(path): \(error)")
        }
    }

    /// Lists the directory's entries, ignoring the `lost+found` of a freshly formatted disk.
    private func contents() throws -> [String] {
        try PosixFileSystem().list(path).filter { $0 != "lost+found" }
    }

    /// Removes the marker of an unfinished restore, so that a node can start on the directory.
    package func finish() throws {
        if geteuid() == 0 { try giveToOwner() }
        try FileManager.default.removeItem(atPath: directory.restoring)
        try PosixFileSystem().syncDirectory(path)
    }

    /// Deletes the files of a failed restore, so that the next attempt finds the directory empty.
    package func abandon() {
        for name in (try? contents()) ?? [] {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
    }

    /// Gives the restored files to the directory's owner.
    ///
    /// A restore may run as root to read archive files, but the node does not.
    private func giveToOwner() throws {
        let owner = try FilePath(path).stat()
        guard owner.userID.rawValue != 0 else { return }
        for name in try contents() {
            let top = "\(path)/\(name)"
            let below = (try? FileManager.default.subpathsOfDirectory(atPath: top)) ?? []
            for file in [top] + below.map({ "\(top)/\($0)" })
            where lchown(file, owner.userID.rawValue, owner.groupID.rawValue) != 0 {
                throw CommandFailure(
                    "could not give \(file) to the owner of \(path): \(String(cString: strerror(errno)))"
                )
            }
        }
    }
}
