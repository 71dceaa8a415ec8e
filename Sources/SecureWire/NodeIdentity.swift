import Foundation
package import NIOCore
import NIOSSL
import SwiftASN1
import X509

/// Which nodes a certificate speaks for.
///
/// One that names nodes, by `estoque:node:n1` among its alternative names, speaks for those alone. Any other, such as
/// a company's own authority issues, speaks for the node that is found at one of its host names or addresses.
enum NodeIdentity {
    static let scheme = "estoque:node:"

    static func speaks(_ certificate: Certificate, for node: String, at host: String?) -> Bool {
        guard let names = try? certificate.extensions.subjectAlternativeNames else { return false }
        let nodes = names.compactMap { name -> String? in
            guard case .uniformResourceIdentifier(let text) = name, text.hasPrefix(scheme) else {
                return nil
            }
            return String(text.dropFirst(scheme.count))
        }
        if !nodes.isEmpty { return nodes.contains(node) }
        guard let host else { return false }
        let address = CertifiedHost.address(host)
        return names.contains { name in
            switch name {
            case .dnsName(let pattern): address == nil && CertifiedHost.matches(host, pattern)
            case .ipAddress(let bytes): address.map { $0.elementsEqual(bytes.bytes) } ?? false
            default: false
            }
        }
    }
}

/// Host names as certificates have them.
enum CertifiedHost {
    /// The bytes of an IP address; nil for a name.
    static func address(_ host: String) -> [UInt8]? {
        switch try? SocketAddress(ipAddress: host, port: 0) {
        case .v4(let address): withUnsafeBytes(of: address.address.sin_addr) { Array($0) }
        case .v6(let address): withUnsafeBytes(of: address.address.sin6_addr) { Array($0) }
        default: nil
        }
    }

    /// Whether a client can find it in a certificate: an address, or a name of which the first label may be `*`.
    static func isMatchable(_ host: String) -> Bool {
        let name = host.hasPrefix("*.") ? host.dropFirst(2) : host[...]
        let isName = name.allSatisfy {
            $0.isASCII && ($0.isLetter || $0.isNumber || "-.".contains($0))
        }
        return (isName && !name.isEmpty) || address(host) != nil
    }

    /// In any letter case; a first label of `*` stands for any one label (RFC 6125, 6.4).
    static func matches(_ host: String, _ pattern: String) -> Bool {
        let host = host.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        let pattern = pattern.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        guard host.count == pattern.count, host.count > 0 else { return false }
        let isWild = pattern[0] == "*" && pattern.count > 2
        return (isWild || host[0] == pattern[0]) && host.dropFirst() == pattern.dropFirst()
    }
}

extension SecureWire {
    /// The common name in the certificate that a caller has shown; only on the connection's loop.
    package static func callerName(on channel: any Channel) -> String? {
        try? channel.pipeline.syncOperations.handler(type: HandshakeWords.self).peerName
    }

    /// Why the other side can't be the node that it says it is; nil when it may be.
    ///
    /// Only once the handshake is over, and on the connection's loop.
    package func objection(
        to channel: any Channel,
        as node: String,
        at host: String?
    ) -> String? {
        let pipeline = channel.pipeline.syncOperations
        guard let handler = try? pipeline.handler(type: NIOSSLHandler.self) else {
            return allowsPlaintext ? nil : "\(node) speaks plain text"
        }
        guard let der = try? handler.peerCertificate?.toDERBytes(),
            let certificate = try? Certificate(derEncoded: der)
        else { return "\(node) has no certificate that can be read" }
        guard NodeIdentity.speaks(certificate, for: node, at: host) else {
            return "the certificate of \(certificate.subject) doesn't speak for \(node)"
        }
        return nil
    }
}
