import Glibc
import NIOCore

extension Channel {
    /// Sets whether closing the socket resets the connection, also if the process dies.
    func setResetsOnClose(_ resets: Bool) {
        // This fails only if the channel is already closed.
        _ = (self as? any SocketOptionProvider)?
            .setSoLinger(linger(l_onoff: resets ? 1 : 0, l_linger: 0))
    }
}
