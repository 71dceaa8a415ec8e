package import NIOCore
package import SecureWire

/// The certificates by which a client knows its cluster, and by which it is known.
public struct ClientCertificates: Sendable {
    /// What secures the connections.
    package let wire: SecureWire

    /// Reads a folder: `authority.pem` has the authorities whose certificates are trusted; where the client has a
    /// certificate of its own, that is `certificate.pem`, and its key `key.pem`.
    public init(folder: String) throws {
        wire = try SecureWire(folder: CertificateFolder(path: folder))
    }

    /// Those that a program uses for other connections, too.
    package init(_ wire: SecureWire) { self.wire = wire }

    /// What a connection to a node needs below HTTP/2.
    package func preparation(
        for address: NodeAddress
    ) -> @Sendable (any Channel) throws -> Void {
        { [wire] channel in try wire.dialServer(channel, host: address.host) }
    }
}
