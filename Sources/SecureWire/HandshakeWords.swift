import Foundation
import NIOCore
import NIOSSL
import SwiftASN1
import X509

extension ChannelPipeline {
    /// Puts TLS next to the socket, and behind it whoever says in plain words why it failed.
    func secure(_ handler: NIOSSLHandler) throws {
        try syncOperations.addHandler(HandshakeWords(handler), position: .first)
        try syncOperations.addHandler(handler, position: .first)
    }
}

/// Makes errors of TLS ones that an admin can act on.
final class HandshakeWords: ChannelInboundHandler {
    typealias InboundIn = NIOAny

    private let handler: NIOSSLHandler

    init(_ handler: NIOSSLHandler) { self.handler = handler }

    /// The common name in the certificate that the other side has shown, if any; read once.
    private(set) lazy var peerName: String? = {
        guard let der = try? handler.peerCertificate?.toDERBytes(),
            let certificate = try? Certificate(derEncoded: der)
        else { return nil }
        let names = certificate.subject.flatMap { $0 }
        return names.last { $0.type == .NameAttributes.commonName }.flatMap { String($0.value) }
    }()

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        switch error {
        case is NIOSSLError, is NIOSSLExtraError, is BoringSSLError:
            context.fireErrorCaught(CertificateProblem("TLS: " + words(for: error)))
        default:
            context.fireErrorCaught(error)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        context.fireChannelInactive()
    }

    private func words(for error: any Error) -> String {
        let text = "\(error)"
        if text.contains("CERTIFICATE_VERIFY_FAILED") { return validity }
        return Self.known.first { text.contains($0.mark) }?.words ?? text
    }

    /// Why the other side's certificate was not accepted.
    private var validity: String {
        guard let certificate = handler.peerCertificate else {
            return "the other side's certificate is not valid"
        }
        let now = Date().timeIntervalSince1970
        if Double(certificate.notValidAfter) < now {
            let end = Date(timeIntervalSince1970: TimeInterval(certificate.notValidAfter))
            return "the other side's certificate expired on \(end.formatted(.iso8601))"
        }
        if Double(certificate.notValidBefore) > now {
            let start = Date(timeIntervalSince1970: TimeInterval(certificate.notValidBefore))
            return "the other side's certificate is not valid before \(start.formatted(.iso8601))"
        }
        return "the other side's certificate is of no authority in \(CertificateFolder.authority), "
            + "or of one that has expired"
    }

    private static let known: [(mark: String, words: String)] = [
        ("WRONG_VERSION_NUMBER", "the other side speaks plain text"),
        ("HTTP_REQUEST", "the other side speaks plain text"),
        ("PEER_DID_NOT_RETURN_A_CERTIFICATE", "the other side shows no certificate"),
        ("CERTIFICATE_REQUIRED", "the other side wants a certificate"),
        ("CERTIFICATE_EXPIRED", "the other side says that this certificate has expired"),
        ("UNKNOWN_CA", "the other side doesn't trust the authority of this certificate"),
        ("BAD_CERTIFICATE", "the other side doesn't accept this certificate"),
        ("CERTIFICATE_UNKNOWN", "the other side doesn't accept this certificate"),
        ("failedToValidateHostname", "the other side's certificate is for another host or address"),
        (
            "serverHostnameImpossibleToMatch",
            "no certificate can have that name; use an address, or a name without underscores"
        ),
        ("EOF during handshake", "the other side closed the connection: it may speak plain text"),
        ("uncleanShutdown", "the connection was cut off"),
    ]
}
