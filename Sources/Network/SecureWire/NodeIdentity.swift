import Foundation
package import NIOCore
import NIOSSL

/// Decides which nodes a certificate identifies.
///
/// A certificate with URIs such as `estoque:node:n1` among its alternative names identifies only those nodes. Any other
/// certificate, such as one from a company's authority, identifies the node at one of its host names or addresses.
enum NodeIdentity {
    static let scheme = "estoque:node:"

    static func speaks(_ certificate: NIOSSLCertificate, for node: String, at host: String?) -> Bool
    {
        let nodes = nodes(in: certificate)
        if !nodes.isEmpty { return nodes.contains(node) }
        return host.map(certificate.isFor) ?? false
    }

    /// Returns why other nodes would not accept a certificate as that of `node`, or nil.
    ///
    /// With no `hosts`, the node's address is unknown, and only a certificate that names other nodes is rejected.
    static func rejection(
        of certificate: NIOSSLCertificate,
        as node: String,
        at hosts: [String]
    ) -> String? {
        let (file, nodes) = (CertificateFolder.certificate, nodes(in: certificate))
        guard nodes.isEmpty else {
            return nodes.contains(node)
                ? nil
                : "\(file) is for the node \(nodes.joined(separator: ", ")), and this is \(node). Use the folder "
                    + "that was made for \(node)"
        }
        guard let host = hosts.first, !hosts.contains(where: certificate.isFor) else { return nil }
        return
            "\(file) names neither this node nor its host. Get a certificate with the URI \(scheme)\(node) or "
            + "the host \(host) among its subject alternative names"
    }

    private static func nodes(in certificate: NIOSSLCertificate) -> [String] {
        certificate.uris.filter { $0.hasPrefix(scheme) }.map { String($0.dropFirst(scheme.count)) }
    }
}

/// Matching of host names and IP addresses against the names in certificates.
package enum CertifiedHost {
    /// Returns the bytes of an IP address, or nil if `host` is a name.
    package static func address(_ host: String) -> [UInt8]? {
        guard let text = (try? SocketAddress(ipAddress: host, port: 0))?.ipAddress else {
            return nil
        }
        for (family, length) in [(AF_INET, 4), (AF_INET6, 16)] {
            var bytes = [UInt8](repeating: 0, count: length)
            if inet_pton(family, text, &bytes) == 1 { return bytes }
        }
        return nil
    }

    /// Returns whether a certificate can name `host`: an IP address, or a DNS name whose first label may be `*`.
    package static func isMatchable(_ host: String) -> Bool {
        let name = host.hasPrefix("*.") ? host.dropFirst(2) : host[...]
        let isName = name.allSatisfy {
            $0.isASCII && ($0.isLetter || $0.isNumber || "-.".contains($0))
        }
        return (isName && !name.isEmpty) || address(host) != nil
    }

    /// Matches case-insensitively; a first label of `*` in the pattern matches any single label (RFC 6125, 6.4).
    static func matches(_ host: String, _ pattern: String) -> Bool {
        let host = host.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        let pattern = pattern.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        guard host.count == pattern.count, host.count > 0 else { return false }
        let isWild = pattern[0] == "*" && pattern.count > 1
        return (isWild || host[0] == pattern[0]) && host.dropFirst() == pattern.dropFirst()
    }
}

extension SecureWire {
    /// Returns the common name in a caller's certificate; must be called on the connection's event loop.
    package static func callerName(on channel: any Channel) -> String? {
        try? channel.pipeline.syncOperations.handler(type: HandshakeCheckHandler.self).peerName
    }

    /// Returns why the peer can't be the node that it claims to be, or nil if it is accepted.
    ///
    /// Call this after the handshake, on the connection's event loop.
    package func objection(
        to channel: any Channel,
        as node: String,
        at host: String?
    ) -> String? {
        let pipeline = channel.pipeline.syncOperations
        guard let handler = try? pipeline.handler(type: NIOSSLHandler.self) else {
            return allowsPlaintext ? nil : "\(node) speaks plain text"
        }
        guard let certificate = handler.peerCertificate else {
            return "\(node) presented no certificate"
        }
        guard NodeIdentity.speaks(certificate, for: node, at: host) else {
            return "the certificate of \(certificate.quotedSubject) is not valid for \(node)"
        }
        return nil
    }
}
