import Foundation
import NIOSSL
import SwiftASN1
import X509

/// The side of a TLS connection on which a certificate is presented.
enum CertificateUsage: String, CaseIterable {
    case client = "clientAuth"
    case server = "serverAuth"
}

// BoringSSL reads these fields, because swift-certificates rejects some certificates that pass a handshake, such as
// those signed with RSA-PSS.
extension NIOSSLCertificate {
    var commonName: String? { subjectName.last { $0.type == .commonName }?.value }

    /// The subject as it is quoted in messages.
    var quotedSubject: String { Self.quote(subjectName) }

    /// The issuer as it is quoted in messages.
    var quotedIssuer: String { Self.quote(issuerName) }

    var isSelfIssued: Bool { subjectName == issuerName }

    var uris: [String] { alternativeNames(.uri).map { String(decoding: $0, as: UTF8.self) } }

    /// Whether one of the subject alternative names matches a host name or an IP address.
    func isFor(host: String) -> Bool {
        if let address = CertifiedHost.address(host) {
            return alternativeNames(.ipAddress).contains(address)
        }
        return alternativeNames(.dnsName).contains {
            CertifiedHost.matches(host, String(decoding: $0, as: UTF8.self))
        }
    }

    /// Whether the extended key usage permits `usage`; a certificate without that extension permits all.
    func permits(_ usage: CertificateUsage) -> Bool {
        let identifier = ASN1ObjectIdentifier.X509ExtensionID.extendedKeyUsage
        let wanted = NIOSSLObjectIdentifier("\(identifier)")
        guard let found = _extensions.first(where: { $0.objectIdentifier == wanted }) else {
            return true
        }
        let usages = try? ExtendedKeyUsage(
            Certificate.Extension(oid: identifier, critical: false, value: ArraySlice(found.data))
        )
        return usages?.contains(usage == .client ? .clientAuth : .serverAuth) ?? true
    }

    /// Describes why the certificate is outside its validity period, or returns nil if it is valid.
    func lapse(at now: Date) -> String? {
        let start = Date(timeIntervalSince1970: TimeInterval(notValidBefore))
        let end = Date(timeIntervalSince1970: TimeInterval(notValidAfter))
        if now > end { return "expired on \(end.formatted(.iso8601))" }
        return now < start ? "is not valid before \(start.formatted(.iso8601))" : nil
    }

    private func alternativeNames(_ type: _SubjectAlternativeName.NameType) -> [[UInt8]] {
        _subjectAlternativeNames().filter { $0.nameType == type }.map { Array($0.contents) }
    }

    private static func quote(_ name: [SSLCertificateName]) -> String {
        "'\(name.map(\.value).joined(separator: ", "))'"
    }
}
