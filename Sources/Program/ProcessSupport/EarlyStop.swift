import Glibc

/// Lets a server be stopped while it is still starting.
package enum EarlyStop {
    /// Makes SIGTERM and SIGINT end the process at once with exit code 0, until a service group traps them.
    ///
    /// Every step of a start survives a crash, so nothing needs to be finished first.
    package static func allow() {
        for stop in [SIGTERM, SIGINT] { signal(stop) { _ in _exit(0) } }
    }
}
