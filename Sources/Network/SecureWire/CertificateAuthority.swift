import Crypto
import Foundation
import SwiftASN1
import X509

/// A minimal certificate authority, which issues certificate folders for nodes, agents and admins.
package struct CertificateAuthority {
    private let certificate: Certificate
    private let key: Certificate.PrivateKey

    /// The subject of a certificate.
    package enum Holder: Hashable, Sendable {
        /// A node, identified by its name and by the host names or addresses at which it serves.
        case node(String, hosts: [String])
        /// A store's agent, an admin or another client; with `hosts` it can also serve, as an agent does for its tills.
        case client(String, hosts: [String])
    }

    /// Creates a new authority in a directory, whose `key.pem` must then be kept secret.
    package static func make(
        named name: String,
        in directory: String,
        days: Int
    ) throws {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let subject = try DistinguishedName { CommonName(name) }
        let now = Date()
        let certificate = try Certificate(
            version: .v3,
            serialNumber: Certificate.SerialNumber(),
            publicKey: key.publicKey,
            notValidBefore: now.addingTimeInterval(-allowance),
            notValidAfter: now.addingTimeInterval(TimeInterval(days) * day),
            issuer: subject,
            subject: subject,
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                SubjectKeyIdentifier(hash: key.publicKey)
            },
            issuerPrivateKey: key
        )
        try write(certificate, key, [certificate], to: directory)
    }

    /// Opens an existing authority.
    package init(in directory: String) throws(CertificateProblem) {
        func text(_ name: String) throws(CertificateProblem) -> String {
            do {
                return try String(contentsOfFile: "\(directory)/\(name)", encoding: .utf8)
            } catch {
                throw CertificateProblem(
                    """
                    \(directory) is not a certificate authority: \(name) can't be read; create one with 'estoque \
                    certificate authority \(directory)'
                    """
                )
            }
        }
        let certificate = try text(CertificateFolder.certificate)
        let key = try text(CertificateFolder.key)
        do {
            self.certificate = try Certificate(pemEncoded: certificate)
            self.key = try Certificate.PrivateKey(pemEncoded: key)
        } catch {
            throw CertificateProblem("\(directory) is not a certificate authority: \(error)")
        }
    }

    /// Writes a folder with a new certificate, its private key, and this authority's certificate.
    package func issue(to holder: Holder, in directory: String, days: Int) throws {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let now = Date()
        // Don't outlive the authority's certificate, because this one would stop working then anyway.
        let end = min(
            now.addingTimeInterval(TimeInterval(days) * Self.day),
            certificate.notValidAfter
        )
        let (name, names) = try Self.names(of: holder)
        let isServer = !names.isEmpty
        let authority = try certificate.extensions.subjectKeyIdentifier?.keyIdentifier
        let issued = try Certificate(
            version: .v3,
            serialNumber: Certificate.SerialNumber(),
            publicKey: key.publicKey,
            notValidBefore: now.addingTimeInterval(-Self.allowance),
            notValidAfter: end,
            issuer: certificate.subject,
            subject: try DistinguishedName { CommonName(name) },
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage(isServer ? [.serverAuth, .clientAuth] : [.clientAuth])
                AuthorityKeyIdentifier(keyIdentifier: authority)
                if isServer { SubjectAlternativeNames(names) }
            },
            issuerPrivateKey: self.key
        )
        try Self.write(issued, key, [certificate], to: directory)
    }

    private static let day: TimeInterval = 86_400
    /// Certificates are backdated by this much, to tolerate clock skew.
    private static let allowance: TimeInterval = 3_600

    private static func names(of holder: Holder) throws -> (name: String, names: [GeneralName]) {
        let hosts: [String]
        let name: String
        var names: [GeneralName] = []
        switch holder {
        case .node(let node, let hostNames):
            name = node
            hosts = hostNames
            names.append(.uniformResourceIdentifier(NodeIdentity.scheme + node))
        case .client(let client, let hostNames):
            name = client
            hosts = hostNames
        }
        if let host = hosts.first(where: { !CertifiedHost.isMatchable($0) }) {
            throw CertificateProblem(
                """
                '\(host)' can't be used in a certificate: give each host separately and without a port, as an address \
                or as a name of ASCII letters, digits, hyphens and dots
                """
            )
        }
        names += hosts.map { host in
            CertifiedHost.address(host).map { .ipAddress(ASN1OctetString(contentBytes: $0[...])) }
                ?? .dnsName(host)
        }
        return (name, names)
    }

    /// Writes a certificate folder, and refuses to overwrite any file, because a lost key can't be recovered.
    private static func write(
        _ certificate: Certificate,
        _ key: Certificate.PrivateKey,
        _ authorities: [Certificate],
        to directory: String
    ) throws {
        let trusted = try authorities.map { try $0.serializeAsPEM().pemString }
        let files = [
            (CertificateFolder.key, try key.serializeAsPEM().pemString, 0o600),
            (CertificateFolder.certificate, try certificate.serializeAsPEM().pemString, 0o644),
            (CertificateFolder.authority, trusted.joined(separator: "\n"), 0o644),
        ]
        let manager = FileManager.default
        for (name, _, _) in files where manager.fileExists(atPath: "\(directory)/\(name)") {
            throw CertificateProblem(
                "\(directory) already has a \(name): choose a new directory, or move that file away"
            )
        }
        try manager.createDirectory(atPath: directory, withIntermediateDirectories: true)
        for (name, text, mode) in files {
            let made = manager.createFile(
                atPath: "\(directory)/\(name)",
                contents: Data((text + "\n").utf8),
                attributes: [.posixPermissions: mode]
            )
            guard made else { throw CertificateProblem("\(directory)/\(name) can't be written") }
        }
    }
}
