import Foundation
import NIOSSL

/// The parsed contents of a certificate folder, with TLS contexts ready for connections.
struct Credentials: Sendable {
    let files: CertificateFiles
    let authorities: [NIOSSLCertificate]
    /// The process's own certificate, then its intermediates; empty if it has none.
    let chain: [NIOSSLCertificate]
    /// The time at which any certificate in `chain`, or the last of the authorities, expires.
    let validUntil: Date
    /// The time from which all certificates in `chain`, and at least one authority, are valid.
    let validFrom: Date
    /// The contexts for accepting connections; nil if the process has no certificate of its own.
    let servers: Servers?
    let toNodes: NIOSSLContext
    let toServers: NIOSSLContext
    /// The context for dialling a server on this machine, whose certificate ``HandshakeCheckHandler`` checks instead.
    let toThisMachine: NIOSSLContext

    struct Servers: Sendable {
        let nodes: NIOSSLContext
        let rpc: NIOSSLContext
        let http: NIOSSLContext
        let both: NIOSSLContext
    }

    /// BoringSSL's defaults, with P-521 and Ed25519 added.
    private static let signatureAlgorithms: [SignatureAlgorithm] = [
        .ecdsaSecp256R1Sha256, .rsaPssRsaeSha256, .rsaPkcs1Sha256,
        .ecdsaSecp384R1Sha384, .rsaPssRsaeSha384, .rsaPkcs1Sha384,
        .ecdsaSecp521R1Sha512, .rsaPssRsaeSha512, .rsaPkcs1Sha512,
        .ed25519, .rsaPkcs1Sha1,
    ]

    init(_ files: CertificateFiles, in folder: CertificateFolder) throws(CertificateProblem) {
        self.files = files
        let authorities = try Self.certificates(files.authority, CertificateFolder.authority)
        var chain: [NIOSSLCertificate] = []
        var own: (chain: [NIOSSLCertificateSource], key: NIOSSLPrivateKeySource)?
        if let certificate = files.certificate, let key = files.key {
            chain = try Self.certificates(certificate, CertificateFolder.certificate)
            do {
                let key = try NIOSSLPrivateKey(bytes: key, format: .pem)
                own = (chain.map { .certificate($0) }, .privateKey(key))
            } catch {
                guard String(decoding: key, as: UTF8.self).contains("ENCRYPTED") else {
                    throw CertificateProblem(
                        "\(CertificateFolder.key) has no private key in PEM format"
                    )
                }
                throw CertificateProblem(
                    "\(folder.path)/\(CertificateFolder.key) is encrypted with a passphrase. Replace it with the "
                        + "output of 'openssl pkey -in \(CertificateFolder.key)', readable by its owner only"
                )
            }
        }
        (self.authorities, self.chain) = (authorities, chain)
        let latest = authorities.map(\.notValidAfter).max() ?? 0
        let first = (chain.map(\.notValidAfter) + [latest]).min() ?? latest
        validUntil = Date(timeIntervalSince1970: TimeInterval(first))
        let earliest = authorities.map(\.notValidBefore).min() ?? 0
        let last = (chain.map(\.notValidBefore) + [earliest]).max() ?? earliest
        validFrom = Date(timeIntervalSince1970: TimeInterval(last))

        var client = TLSConfiguration.makeClientConfiguration()
        client.minimumTLSVersion = .tlsv12
        client.verifySignatureAlgorithms = Self.signatureAlgorithms
        client.trustRoots = .certificates(authorities)
        if let own {
            client.certificateChain = own.chain
            client.privateKey = own.key
        }
        do {
            var toNodes = client
            // Peers are identified by node name in `NodeIdentity`, so skip the host name check.
            toNodes.certificateVerification = .noHostnameVerification
            self.toNodes = try NIOSSLContext(configuration: toNodes)
            client.applicationProtocols = ["h2"]
            toServers = try NIOSSLContext(configuration: client)
            client.certificateVerification = .noHostnameVerification
            // A single node may have a server-only certificate. Don't present it, or the node would reject its own
            // imports.
            if chain.first?.permits(.client) == false {
                (client.certificateChain, client.privateKey) = ([], nil)
            }
            toThisMachine = try NIOSSLContext(configuration: client)
            servers = try own.map { own in
                var server = TLSConfiguration.makeServerConfigurationWithMTLS(
                    certificateChain: own.chain,
                    privateKey: own.key,
                    trustRoots: .certificates(authorities)
                )
                server.minimumTLSVersion = .tlsv12
                server.verifySignatureAlgorithms = Self.signatureAlgorithms
                let nodes = try NIOSSLContext(configuration: server)
                // A client certificate is optional, because tokens also authenticate, but one that is presented must be
                // valid.
                server.certificateVerification = .optionalVerification
                server.applicationProtocols = ["h2"]
                let rpc = try NIOSSLContext(configuration: server)
                // Send the authorities' names, or a browser would offer its user every personal certificate that it
                // has.
                server.sendCANameList = true
                server.applicationProtocols = ["http/1.1"]
                let http = try NIOSSLContext(configuration: server)
                // The first protocol that the client supports wins: browsers offer both, and gRPC clients only h2.
                server.applicationProtocols = ["http/1.1", "h2"]
                let both = try NIOSSLContext(configuration: server)
                return Servers(nodes: nodes, rpc: rpc, http: http, both: both)
            }
        } catch {
            throw CertificateProblem(
                "\(folder.path): \(CertificateFolder.key) isn't the key of "
                    + "\(CertificateFolder.certificate), or neither can be used (\(error)). Copy both files from the "
                    + "same certificate, which needs the key usage digitalSignature"
            )
        }
    }

    /// Describes why the credentials are outside their validity period at `now`, or returns nil if they are valid.
    func lapse(at now: Date) -> String? {
        if now > validUntil { return "expired on \(validUntil.formatted(.iso8601))" }
        return now < validFrom ? "are not valid before \(validFrom.formatted(.iso8601))" : nil
    }

    private static func certificates(
        _ bytes: [UInt8],
        _ name: String
    ) throws(CertificateProblem) -> [NIOSSLCertificate] {
        guard let certificates = try? NIOSSLCertificate.fromPEMBytes(bytes), !certificates.isEmpty
        else { throw CertificateProblem("\(name) has no certificate in PEM format") }
        return certificates
    }
}
