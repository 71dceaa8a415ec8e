import Glibc
import NIOCore

extension Channel {
    /// Sets whether closing the socket resets the connection, also if the process dies.
    func setResetsOnClose(_ resets: Bool) {
        // This fails only if the channel is already closed.
        _ = (self as? any SocketOptionProvider)?
            .setSoLinger(linger(l_onoff: resets ? 1 : 0, l_linger: 0))
    }

    /// Makes the kernel close the connection if the peer accepts no bytes for this long.
    func setSendTimeout(_ timeout: TimeAmount) {
        let option = NIOBSDSocket.Option(rawValue: TCP_USER_TIMEOUT)
        let milliseconds = SocketOptionValue(clamping: timeout.nanoseconds / 1_000_000)
        try? syncOptions?.setOption(.tcpOption(option), value: milliseconds)
    }
}
