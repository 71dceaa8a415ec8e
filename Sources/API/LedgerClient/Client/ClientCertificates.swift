package import NIOCore
package import SecureWire

/// The TLS certificates with which a client verifies the cluster and, optionally, identifies itself.
public struct ClientCertificates: Sendable {
    /// The TLS configuration for the client's connections.
    package let wire: SecureWire

    /// Loads the certificates from a folder.
    ///
    /// `authority.pem` holds the trusted authorities. If the client has its own certificate, that is `certificate.pem`,
    /// with its key in `key.pem`.
    public init(folder: String) throws {
        wire = try SecureWire(folder: CertificateFolder(path: folder))
    }

    /// Shares a TLS configuration that the program already uses for other connections.
    package init(_ wire: SecureWire) { self.wire = wire }

    /// Returns the closure that adds TLS to a new channel to the node.
    package func preparation(
        for address: NodeAddress
    ) -> @Sendable (any Channel) throws -> Void {
        { [wire] channel in try wire.dialServer(channel, host: address.host) }
    }
}
