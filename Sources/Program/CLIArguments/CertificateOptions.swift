import ArgumentParser
import Foundation
package import LedgerClient

/// The `--certificates` option, with which a command verifies the cluster and identifies itself.
package struct CertificateOptions: ParsableArguments {
    /// The environment variable that is used if `--certificates` is not given.
    package static let variable = "ESTOQUE_CERTIFICATES"

    static var help: ArgumentHelp {
        ArgumentHelp(
            "For a cluster with TLS: a folder with authority.pem and, to identify you, certificate.pem and key.pem.",
            discussion: "Default: $ESTOQUE_CERTIFICATES, or no TLS.",
            valueName: "folder"
        )
    }

    @Option(help: Self.help) var certificates: String?

    /// Loads the certificates; the folder `saved` comes before the environment, but after the option.
    package func read(saved: String? = nil) throws -> ClientCertificates? {
        try Self.read(certificates ?? saved)
    }

    /// Loads the certificates.
    ///
    /// Returns nil if no folder is given, which means plaintext.
    static func read(_ folder: String?) throws -> ClientCertificates? {
        let named = folder ?? ProcessInfo.processInfo.environment[Self.variable] ?? ""
        guard !named.isEmpty else { return nil }
        do {
            return try ClientCertificates(folder: named)
        } catch {
            throw ValidationError("--certificates: \(error)")
        }
    }

    package init() {}
}
