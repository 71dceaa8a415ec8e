import Foundation

/// A working directory: either a temporary one that is removed afterwards, or one that the caller named, which is kept.
package struct WorkDirectory: Sendable {
    package let path: String
    let isTemporary: Bool
    private var cleanupProcess: ChildProcess?

    /// Creates a temporary directory that is deleted even if this process is killed, because a copy of a ledger is
    /// large and contains customer data.
    package static func selfDeleting() throws -> WorkDirectory {
        var directory = try WorkDirectory(named: nil)
        directory.cleanupProcess = try? ChildProcess.start(
            "/bin/sh",
            ["-c", #"read -r nothing; rm -rf -- "$1""#, "sh", directory.path],
            environment: [:],
            output: "/dev/null"
        )
        return directory
    }

    /// Creates the named directory, which must be empty or not exist yet, or a temporary one if `name` is nil.
    package init(named name: String?) throws {
        guard let name else {
            let parent = FileManager.default.temporaryDirectory
            var template = Array(parent.appendingPathComponent("estoque-XXXXXX").path.utf8CString)
            guard let made = mkdtemp(&template) else {
                throw CommandFailure(
                    "could not create a temporary directory: \(String(cString: strerror(errno)))"
                )
            }
            path = String(cString: made)
            isTemporary = true
            return
        }
        let files = FileManager.default
        path = URL(fileURLWithPath: name).path
        isTemporary = false
        do {
            try files.createDirectory(atPath: path, withIntermediateDirectories: true)
            guard try files.contentsOfDirectory(atPath: path).allSatisfy({ $0 == "lost+found" })
            else {
                throw CommandFailure(
                    "\(path) is not empty: give the name of a new or an empty directory"
                )
            }
        } catch {
            throw error as? CommandFailure
                ?? CommandFailure("\(path): \(error.localizedDescription)")
        }
    }

    package func removeIfTemporary() {
        guard isTemporary else { return }
        // Retain `cleanupProcess` until the removal ends, because releasing it starts a second, concurrent removal.
        withExtendedLifetime(cleanupProcess) { try? FileManager.default.removeItem(atPath: path) }
    }
}
