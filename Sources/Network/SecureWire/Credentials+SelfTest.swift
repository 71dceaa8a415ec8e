import Foundation
import NIOCore
import NIOEmbedded
import NIOSSL

extension Credentials {
    /// Returns why other nodes would reject the certificate as that of `node`, or nil.
    func peerRejection(as node: String, at hosts: [String]) -> String? {
        rejection(in: .client) ?? rejection(in: .server)
            ?? chain.first.flatMap { NodeIdentity.rejection(of: $0, as: node, at: hosts) }
    }

    /// Returns why a peer with the same `authority.pem` would reject the certificate in `usage`, or nil.
    ///
    /// An in-memory handshake decides, with the TLS settings of connections between nodes. The certificates are
    /// inspected only to explain a failure. Credentials outside their validity period fail every handshake, so they are
    /// not tested: ``lapse(at:)`` reports them.
    func rejection(in usage: CertificateUsage) -> String? {
        guard let servers, lapse(at: .now) == nil else { return nil }
        do {
            try handshake(with: servers.nodes, verifying: usage)
            return nil
        } catch {
            return explanation(for: usage)
                ?? "a test handshake with \(CertificateFolder.certificate) fails (\(error)). Get a certificate with "
                + "a P-256 or RSA key and the key usage digitalSignature, signed with SHA-256 by an authority in "
                + CertificateFolder.authority
        }
    }

    private func handshake(with context: NIOSSLContext, verifying usage: CertificateUsage) throws {
        // Skip verification in the other direction, so that any failure is caused by `usage`.
        let acceptAny: NIOSSLCustomVerificationCallback = { $1.succeed(.certificateVerified) }
        let dialer =
            try usage == .server
            ? NIOSSLClientHandler(context: toNodes, serverHostname: nil)
            : NIOSSLClientHandler(
                context: toNodes,
                serverHostname: nil,
                customVerificationCallback: acceptAny
            )
        let listener =
            usage == .client
            ? NIOSSLServerHandler(context: context)
            : NIOSSLServerHandler(context: context, customVerificationCallback: acceptAny)
        let loop = EmbeddedEventLoop()
        let client = EmbeddedChannel(handler: dialer, loop: loop)
        let server = EmbeddedChannel(handler: listener, loop: loop)
        defer {
            for channel in [client, server] {
                // Mark the channel inactive first, or closing would wait for the other side's close_notify.
                channel.pipeline.fireChannelInactive()
                _ = try? channel.finish(acceptAlreadyClosed: true)
            }
        }
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: 0)
        for channel in [server, client] { channel.connect(to: address, promise: nil) }
        var isBusy = true
        while isBusy {
            isBusy = false
            for (sender, receiver) in [(client, server), (server, client)] {
                loop.run()
                try sender.throwIfErrorCaught()
                while let bytes = try sender.readOutbound(as: IOData.self) {
                    guard case .byteBuffer(let buffer) = bytes else { continue }
                    try receiver.writeInbound(buffer)
                    isBusy = true
                }
            }
        }
    }

    /// Follows the issuers from the certificate towards a root, and describes the first fault on the way.
    private func explanation(for usage: CertificateUsage) -> String? {
        let (trusted, own) = (CertificateFolder.authority, CertificateFolder.certificate)
        var candidates = authorities + chain.dropFirst()
        var next = chain.first
        while let current = next {
            let name = current == chain.first ? own : "the authority \(current.quotedSubject)"
            guard current.permits(usage) else {
                let side = usage == .client ? "connects to a node" : "accepts a connection"
                return
                    "\(name) lacks the extended key usage \(usage.rawValue), which a process needs when it "
                    + "\(side). Get a certificate that allows both serverAuth and clientAuth; "
                    + "'estoque certificate' makes such certificates"
            }
            if let lapse = current.lapse(at: .now) {
                return "\(name) \(lapse). Put its current certificate into \(trusted)"
            }
            if current.isSelfIssued {
                return authorities.contains(current)
                    ? nil
                    : "the root certificate \(current.quotedSubject) is not in \(trusted). Add it there on every machine"
            }
            guard let index = candidates.firstIndex(where: { $0.subjectName == current.issuerName })
            else {
                return authorities.contains(current)
                    ? "\(trusted) has the intermediate authority \(current.quotedSubject) without its root. Add "
                        + "the certificate of \(current.quotedIssuer) to \(trusted)"
                    : "\(name) was issued by \(current.quotedIssuer), which is not in \(trusted). Add a root "
                        + "certificate to \(trusted) on every machine, or append an intermediate one to \(own)"
            }
            next = candidates.remove(at: index)
        }
        return nil
    }
}
