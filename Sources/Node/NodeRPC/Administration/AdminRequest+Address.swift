import Raft
import RaftTransport
import Replica

extension AdminRequest {
    /// Returns whether `text` is `HOST:PORT` with a nonzero port, and short enough to be stored in the log.
    static func isPeerAddress(_ text: String) -> Bool {
        guard text.utf8.count <= MemberAddress.byteCountMax, let address = PeerAddress(text) else {
            return false
        }
        return address.port > 0
    }
}
