import Foundation

/// A folder with what a process needs to speak TLS, as PEM.
///
/// ```
/// authority.pem     the authorities whose certificates are trusted; while one takes another's place, both
/// certificate.pem   the process's own certificate, with those between it and its authority behind it
/// key.pem           the certificate's private key
/// ```
/// Who only asks others may have `authority.pem` alone.
package struct CertificateFolder: Hashable, Sendable {
    package static let authority = "authority.pem"
    package static let certificate = "certificate.pem"
    package static let key = "key.pem"

    package let path: String

    package init(path: String) { self.path = path }

    /// What is in the files now.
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

    /// Nil when there is no such file.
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

/// The bytes of a folder's files.
struct CertificateFiles: Equatable, Sendable {
    var authority: [UInt8]
    var certificate: [UInt8]?
    var key: [UInt8]?
}

/// Why there can be no TLS with these files, for people.
package struct CertificateProblem: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
