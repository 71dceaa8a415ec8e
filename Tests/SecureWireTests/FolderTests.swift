import Foundation
import NIOSSL
import TestSupport
import Testing

@testable import SecureWire

@Suite struct FolderTests {
    @Test func `an existing authority is never overwritten`() throws {
        let folders = try Folders()
        let key = folders.directory.path("ca/key.pem")
        let before = try Data(contentsOf: URL(filePath: key))
        #expect(throws: CertificateProblem.self) { try folders.makeAuthority("ca") }
        #expect(try Data(contentsOf: URL(filePath: key)) == before)
    }

    @Test func `private keys are readable only by their owner`() throws {
        let folders = try Folders()
        try folders.issue("n1", .node("n1", hosts: ["localhost"]))
        for name in ["ca/key.pem", "n1/key.pem"] {
            let attributes = try FileManager.default.attributesOfItem(
                atPath: folders.directory.path(name)
            )
            #expect(attributes[.posixPermissions] as? Int == 0o600)
        }
    }

    @Test(arguments: ["10.0.0.1:7002", "[::1]", "a,b", "https://db", "shop_db", "são", "a.*.b", ""])
    func `no certificate is issued for a host that no client could match`(host: String) throws {
        let folders = try Folders()
        let problem = #expect(throws: CertificateProblem.self) {
            try folders.issue("n1", .node("n1", hosts: ["localhost", host]))
        }
        #expect(problem?.description.hasPrefix("'\(host)' can't be used in a certificate") == true)
        #expect(!FileManager.default.fileExists(atPath: folders.directory.path("n1")))
    }

    @Test func `the error names the file that a certificate folder lacks`() throws {
        let directory = try TemporaryDirectory()
        func problem() -> String {
            do throws(CertificateProblem) {
                _ = try SecureWire(folder: CertificateFolder(path: directory.path))
                return ""
            } catch {
                return error.description
            }
        }
        #expect(problem().contains("has no authority.pem"))
        let folders = try Folders()
        let manager = FileManager.default
        func copy(_ name: String) throws {
            try manager.copyItem(
                atPath: folders.directory.path("ca/\(name)"),
                toPath: directory.path(name)
            )
        }
        try copy("authority.pem")
        #expect(problem().isEmpty)
        try copy("certificate.pem")
        #expect(problem().contains("has no key.pem"))
    }

    /// A company's certificate identifies the node at its host; a certificate that names nodes identifies only those.
    @Test(arguments: [
        (CertificateAuthority.Holder.node("n1", hosts: ["db"]), "n1", "elsewhere", true),
        (.node("n1", hosts: ["db"]), "n2", "db", false),
        (.client("n1", hosts: []), "n1", "db", false),
        (.client("x", hosts: ["db1.shop.example"]), "n1", "DB1.shop.example", true),
        (.client("x", hosts: ["*.shop.example"]), "n1", "db1.shop.example", true),
        (.client("x", hosts: ["*.shop.example"]), "n1", "a.db1.shop.example", false),
        (.client("x", hosts: ["*.estoque"]), "n1", "estoque-0.estoque", true),
        (.client("x", hosts: ["*.estoque"]), "n1", "estoque", false),
        (.client("x", hosts: ["10.0.0.1"]), "n1", "10.0.0.1", true),
        (.client("x", hosts: ["10.0.0.1"]), "n1", "10.0.0.2", false),
        (.client("x", hosts: ["::1"]), "n1", "::1", true),
    ])
    func `a certificate identifies a node by its node URI, or else by its host`(
        _ holder: CertificateAuthority.Holder,
        _ node: String,
        _ host: String,
        _ speaks: Bool
    ) throws {
        let folders = try Folders()
        try folders.issue("it", holder)
        let file = folders.directory.path("it/certificate.pem")
        let certificate = try #require(try NIOSSLCertificate.fromPEMFile(file).first)
        #expect(NodeIdentity.speaks(certificate, for: node, at: host) == speaks)
    }
}
