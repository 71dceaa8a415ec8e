import Foundation

/// Stops this process when its parent dies, so that no child is left behind.
///
/// The parent holds the other end of standard input and never writes to it. The pipe closes when the parent dies, even
/// by SIGKILL.
package enum ParentWatch {
    /// Starts a thread that sends SIGTERM to this process when standard input closes, and exits five seconds later.
    package static func begin() {
        Thread.detachNewThread {
            var byte: UInt8 = 0
            while true {
                let count = read(STDIN_FILENO, &byte, 1)
                if count == 0 || (count < 0 && errno != EINTR) { break }
            }
            _ = kill(getpid(), SIGTERM)
            sleep(5)
            _exit(1)
        }
    }
}
