import Foundation
import LedgerClient

/// Finds the node on this machine that commands use when none is named.
enum DefaultNode {
    /// The gRPC address of the first node that `cluster/local` starts.
    static let usual = NodeAddress(host: "127.0.0.1", port: 7_011)
    /// The fallback address, which manually started nodes often use for gRPC.
    static let other = NodeAddress(host: "127.0.0.1", port: 7_001)

    private static let timeoutMicroseconds = 300_000

    /// Returns `usual` if a gRPC server answers there, and `other` if not.
    static func find() -> NodeAddress { speaksHTTP2(at: UInt16(usual.port)) ? usual : other }

    /// Returns whether a local port answers the HTTP/2 preface with anything but HTTP/1.
    ///
    /// A TLS alert counts as an answer.
    static func speaksHTTP2(at port: UInt16) -> Bool {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        var timeout = timeval(tv_sec: 0, tv_usec: timeoutMicroseconds)
        setsockopt(
            descriptor,
            SOL_SOCKET,
            SO_RCVTIMEO,
            &timeout,
            socklen_t(MemoryLayout<timeval>.size)
        )
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let isConnected = withUnsafeBytes(of: &address) { bytes in
            bytes.withMemoryRebound(to: sockaddr.self) { address in
                connect(descriptor, address.baseAddress, socklen_t(bytes.count)) == 0
            }
        }
        guard isConnected else { return false }
        let settings: [UInt8] = [0, 0, 0, 4, 0, 0, 0, 0, 0]
        let preface = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8) + settings
        var first: UInt8 = 0
        return send(descriptor, preface, preface.count, Int32(MSG_NOSIGNAL))
            == preface.count
            && recv(descriptor, &first, 1, 0) == 1 && first != UInt8(ascii: "H")
    }
}
