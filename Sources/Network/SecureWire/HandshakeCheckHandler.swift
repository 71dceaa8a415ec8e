import Foundation
import NIOCore
import NIOSSL
import NIOTLS

extension ChannelPipeline {
    /// Adds the TLS handler next to the socket, followed by a ``HandshakeCheckHandler``.
    func secure(_ handler: NIOSSLHandler, to server: LocalServer? = nil) throws {
        try syncOperations.addHandler(
            HandshakeCheckHandler(handler, server: server),
            position: .first
        )
        try syncOperations.addHandler(handler, position: .first)
    }
}

/// Makes the checks that TLS leaves out at the end of a handshake, and turns TLS errors into plain messages.
final class HandshakeCheckHandler: ChannelInboundHandler {
    typealias InboundIn = NIOAny

    private let handler: NIOSSLHandler
    private let server: LocalServer?
    private var isRejected = false

    init(_ handler: NIOSSLHandler, server: LocalServer?) {
        (self.handler, self.server) = (handler, server)
    }

    /// The common name in the peer's certificate, if it presented one.
    private(set) lazy var peerName: String? = handler.peerCertificate?.commonName

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case .handshakeCompleted? = event as? TLSUserEvent, let rejection else {
            return context.fireUserInboundEventTriggered(event)
        }
        isRejected = true
        // Close first, because that discards the writes that are waiting for the handshake.
        context.close(promise: nil)
        context.fireErrorCaught(CertificateProblem("TLS: " + rejection))
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if !isRejected { context.fireChannelRead(data) }
    }

    /// The reason to close the connection despite a successful handshake, if there is one.
    private var rejection: String? {
        guard let certificate = handler.peerCertificate else { return nil }
        // BoringSSL does not verify the certificate again when a session is resumed.
        if let lapse = certificate.lapse(at: .now) {
            return "the other side's certificate \(lapse)"
        }
        return server?.accepts(certificate) == false ? Self.wrongHost : nil
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        switch error {
        case is NIOSSLError, is NIOSSLExtraError, is BoringSSLError:
            context.fireErrorCaught(CertificateProblem("TLS: " + message(for: error)))
        default:
            context.fireErrorCaught(error)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        context.fireChannelInactive()
    }

    private func message(for error: any Error) -> String {
        let text = "\(error)"
        if text.contains("CERTIFICATE_VERIFY_FAILED") { return validity }
        return Self.known.first { text.contains($0.marker) }?.message ?? text
    }

    /// An explanation of why the peer's certificate failed verification.
    private var validity: String {
        guard let certificate = handler.peerCertificate else {
            return "the other side's certificate is not valid"
        }
        if let lapse = certificate.lapse(at: .now) {
            return "the other side's certificate \(lapse)"
        }
        let usage: CertificateUsage = handler is NIOSSLServerHandler ? .client : .server
        guard certificate.permits(usage) else {
            return "the other side's certificate lacks the extended key usage \(usage.rawValue)"
        }
        return """
            the other side's certificate was not issued by an authority in \(CertificateFolder.authority), or that \
            authority has expired
            """
    }

    private static let wrongHost = "the other side's certificate is for another host or address"

    private static let known: [(marker: String, message: String)] = [
        ("WRONG_VERSION_NUMBER", "the other side speaks plain text"),
        ("HTTP_REQUEST", "the other side speaks plain text"),
        ("PEER_DID_NOT_RETURN_A_CERTIFICATE", "the other side presented no certificate"),
        ("CERTIFICATE_REQUIRED", "the other side requires a certificate"),
        ("CERTIFICATE_EXPIRED", "the other side says that this certificate has expired"),
        ("UNKNOWN_CA", "the other side doesn't trust the authority of this certificate"),
        ("BAD_CERTIFICATE", "the other side doesn't accept this certificate"),
        ("CERTIFICATE_UNKNOWN", "the other side doesn't accept this certificate"),
        ("failedToValidateHostname", wrongHost),
        ("UNSUPPORTED_CERTIFICATE", "the other side rejects this certificate's key usage"),
        (
            "NO_COMMON_SIGNATURE_ALGORITHMS",
            "the other side doesn't support this certificate's type of key; P-256 and RSA work everywhere"
        ),
        (
            "serverHostnameImpossibleToMatch",
            "no certificate can have that name; use an address, or a name without underscores"
        ),
        ("EOF during handshake", "the other side closed the connection: it may speak plain text"),
        ("uncleanShutdown", "the connection was cut off"),
    ]
}
