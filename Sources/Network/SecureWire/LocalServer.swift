import NIOCore
import NIOSSL

/// A server at one of this machine's IP addresses, dialled by a client that has a server's certificate itself.
///
/// A node's imports, and commands in its container, use the node's folder and connect to an address such as 127.0.0.1,
/// which a company's authority does not certify. They recognize the node because its certificate is identical to their
/// own.
struct LocalServer {
    private let address: String
    private let own: NIOSSLCertificate

    /// Returns nil unless `host` is an IP address of this machine and `own` is a server's certificate.
    init?(at host: String, own: NIOSSLCertificate?) {
        guard let own, own.permits(.server),
            let address = (try? SocketAddress(ipAddress: host, port: 0))?.ipAddress,
            let devices = try? System.enumerateDevices(),
            devices.contains(where: { $0.address?.ipAddress == address })
        else { return nil }
        (self.address, self.own) = (address, own)
    }

    /// Whether a certificate that the handshake has verified belongs to this server.
    func accepts(_ certificate: NIOSSLCertificate) -> Bool {
        certificate == own || certificate.isFor(host: address)
    }
}
