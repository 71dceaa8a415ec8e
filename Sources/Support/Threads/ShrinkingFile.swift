import CLinux
import Glibc

/// Keeps a file that loses its name, to give its room back in steps; what is left of it goes with this.
final class ShrinkingFile: Sendable {
    static let stepBytes = 1 << 20
    /// With less free than this, or than the file has, its room is needed at once.
    private static let freeBytesMin = 1 << 30

    private let file: CInt
    private let directory: CInt

    /// Nil for what is better removed in one go, or can't be written.
    init?(_ path: String) {
        let parent = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
        var (status, disk) = (stat(), statvfs())
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            status.st_size > 4 * Self.stepBytes, statvfs(parent, &disk) == 0,
            Double(disk.f_bavail) * Double(disk.f_frsize)
                > Double(max(status.st_size, Self.freeBytesMin))
        else { return nil }
        let directory = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard directory >= 0 else { return nil }
        let file = open(path, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard file >= 0 else {
            close(directory)
            return nil
        }
        (self.file, self.directory) = (file, directory)
    }

    deinit {
        close(file)
        close(directory)
    }

    /// Cuts it down if surely nobody can read it any more; false while somebody has it open.
    func shrink(resting rest: () -> Void) -> Bool {
        var status = stat()
        guard fstat(file, &status) == 0, status.st_nlink == 0 else { return true }
        let code = estoque_check_sole_user(file)
        guard code == 0 else { return code != EAGAIN }
        // Or a power cut could bring the name back, for half a file.
        guard fsync(directory) == 0 else { return true }
        for size in stride(from: 0, to: status.st_size, by: Self.stepBytes).reversed() {
            guard ftruncate(file, size) == 0 else { break }
            rest()
        }
        return true
    }
}
