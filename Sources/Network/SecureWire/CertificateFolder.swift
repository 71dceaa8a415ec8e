import Foundation
import SwiftASN1

/// A folder with the PEM files that a process needs for TLS.
///
/// ```
/// authority.pem     the trusted authorities; both the old and the new one during a rotation
/// certificate.pem   the process's own certificate, followed by any intermediates
/// key.pem           the certificate's private key
/// ```
/// A process that is only a client may have `authority.pem` alone.
package struct CertificateFolder: Hashable, Sendable {
    package static let authority = "authority.pem"
    package static let certificate = "certificate.pem"
    package static let key = "key.pem"

    package let path: String

    package init(path: String) { self.path = path }

    /// Writes `authority.pem` from certificates in DER, and creates the folder if it is missing.
    package func trust(_ authorities: [[UInt8]]) throws {
        let documents = authorities.map {
            PEMDocument(type: "CERTIFICATE", derBytes: $0).pemString + "\n"
        }
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        try documents.joined().write(
            toFile: "\(path)/\(Self.authority)",
            atomically: true,
            encoding: .utf8
        )
    }

    /// Reads the current contents of the files.
    func read() throws(CertificateProblem) -> CertificateFiles {
        let authority = try bytes(of: Self.authority)
        guard let authority else { throw CertificateProblem("\(path) has no \(Self.authority)") }
        let certificate = try bytes(of: Self.certificate)
        let key = try bytes(of: Self.key)
        guard (certificate == nil) == (key == nil) else {
            let missing = key == nil ? Self.key : Self.certificate
            throw CertificateProblem("\(path) has no \(missing)")
        }
        return CertificateFiles(authority: authority, certificate: certificate, key: key)
    }

    /// Returns a file's contents, or nil if it doesn't exist.
    private func bytes(of name: String) throws(CertificateProblem) -> [UInt8]? {
        let file = "\(path)/\(name)"
        guard FileManager.default.fileExists(atPath: file) else { return nil }
        do {
            return Array(try Data(contentsOf: URL(filePath: file)))
        } catch {
            throw CertificateProblem("\(file) can't be read: \(error.localizedDescription)")
        }
    }
}

/// The contents of the files in a `CertificateFolder`.
struct CertificateFiles: Equatable, Sendable {
    var authority: [UInt8]
    var certificate: [UInt8]?
    var key: [UInt8]?
}

/// A problem with certificates or TLS, described for the operator.
package struct CertificateProblem: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
