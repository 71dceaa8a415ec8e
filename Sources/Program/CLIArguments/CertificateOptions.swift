import ArgumentParser
import Foundation
package import LedgerClient

/// The certificates by which a command knows the cluster, and the cluster the command.
package struct CertificateOptions: ParsableArguments {
    /// The variable of the environment that stands in for `--certificates`.
    package static let variable = "ESTOQUE_CERTIFICATES"

    @Option(
        name: .customLong("certificates"),
        help: ArgumentHelp(
            "A folder with authority.pem, for clusters with TLS; and certificate.pem with key.pem.",
            discussion: "Default: $ESTOQUE_CERTIFICATES, or plain text.",
            valueName: "folder"
        )
    )
    var folder: String?

    /// Nil for plain text.
    package func read() throws -> ClientCertificates? {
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
