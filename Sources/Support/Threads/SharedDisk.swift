import CLinux
import Glibc

/// Large files on a disk that a log may be on.
///
/// A disk takes requests in turn. To write hundreds of megabytes in one go, or to give their room back, keeps
/// the log's syncs waiting, and with them every sale.
package enum SharedDisk {
    /// To be called after each piece of a long file, so that little is left for the sync at its end.
    package static func beginWriteback(_ descriptor: CInt) { estoque_begin_writeback(descriptor) }

    /// Removes a name as `unlink` does, and gives 0 or the error's code; a large file's room follows step by step.
    @discardableResult
    package static func remove(_ path: String) -> CInt {
        let file = ShrinkingFile(path)
        guard unlink(path) == 0 else { return errno }
        if let file { waiting.update { if $0.count < waitingMax { $0.append(file) } } }
        return 0
    }

    /// Each takes two descriptors; further files go at once.
    private static let waitingMax = 32
    private static let restMicroseconds: UInt32 = 4_000

    private static let waiting = {
        let waiting = Monitor<[ShrinkingFile]>([])
        PlatformThread(name: "file-shrinker", priority: .background) {
            while true {
                let files = waiting.wait { $0.isEmpty ? nil : $0 }
                // Whoever had just found one of the names has the file open after this.
                sleep(1)
                let inUse = files.filter { !$0.shrink { usleep(restMicroseconds) } }
                waiting.update { $0.replaceSubrange(..<files.count, with: inUse) }
            }
        }
        return waiting
    }()
}
