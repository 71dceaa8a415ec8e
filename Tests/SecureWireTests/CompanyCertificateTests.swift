import Foundation
import GRPCWire
import TestSupport
import Testing

@testable import SecureWire

/// Tests with certificates made by OpenSSL, as a company's own authority would issue them.
@Suite struct CompanyCertificateTests {
    private static let member = SecureWire.Role.node("n1", hosts: ["db1.example"], hasPeers: true)

    /// Shell commands that break the folder `n1`, each with text that the explanation must contain.
    private static let faults = [
        (
            "usage=serverAuth; issue n1 root",
            "certificate.pem lacks the extended key usage clientAuth"
        ),
        (
            "usage=clientAuth; issue n1 root",
            "certificate.pem lacks the extended key usage serverAuth"
        ),
        (
            "intermediate middle extendedKeyUsage=serverAuth; issue n1 middle; cat middle.pem >>n1/certificate.pem",
            "the authority 'middle' lacks the extended key usage clientAuth"
        ),
        (
            "intermediate middle; issue n1 middle; cp middle.pem n1/authority.pem",
            "intermediate authority 'middle' without its root. Add the certificate of 'root'"
        ),
        (
            "intermediate middle; issue n1 middle",
            "issued by 'middle', which is not in authority.pem"
        ),
        (
            "root other; issue n1 other; cat other.pem >>n1/certificate.pem",
            "root certificate 'other' is not in authority.pem"
        ),
        ("more=keyUsage=dataEncipherment; issue n1 root", "key usage digitalSignature"),
        ("names=URI:estoque:node:n2; issue n1 root", "is for the node n2, and this is n1"),
        ("names=DNS:db2.example; issue n1 root", "the URI estoque:node:n1 or the host db1.example"),
        (
            "openssl pkey -in n1/key.pem -aes128 -passout pass:secret -out locked; mv locked n1/key.pem",
            "key.pem is encrypted with a passphrase"
        ),
    ]

    @Test(arguments: faults)
    func
        `a renewed certificate that peers would reject is explained, and the current one stays in use`(
            script: String,
            words: String
        ) throws
    {
        let company = try Company("issue n1 root; cp -r n1 good")
        let wire = try company.wire("n1")
        try company.run(script)
        let problem = #expect(throws: CertificateProblem.self) { try wire.refresh(as: Self.member) }
        #expect(problem?.description.contains(words) == true, "\(problem?.description ?? "")")
        #expect(wire.hasRejectedRenewal)
        #expect(wire.peerRejection(as: "n1", at: ["db1.example"]) == nil)

        try company.run("cp good/* n1")
        #expect(try wire.refresh(as: Self.member) == false)
        #expect(!wire.hasRejectedRenewal)
    }

    @Test(arguments: [
        "key=ED25519; issue n1 root",
        "key='EC -pkeyopt ec_paramgen_curve:P-521'; issue n1 root",
        "key=RSA; root root; issue n1 root -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:digest",
        "intermediate middle; issue n1 middle; cat middle.pem >>n1/certificate.pem",
        "intermediate middle; issue n1 middle; cat middle.pem >>n1/authority.pem",
        "names='DNS:*.example'; issue n1 root",
    ])
    func `certificates with other key types, signatures and chains are accepted`(
        script: String
    ) throws {
        let company = try Company(script)
        #expect(try company.wire("n1").peerRejection(as: "n1", at: ["db1.example"]) == nil)
        let folder = CertificateFolder(path: company.directory.path("n1"))
        #expect(try Credentials(folder.read(), in: folder).chain.first?.commonName == "n1")
    }

    @Test func `a node without peers accepts a renewed certificate that is for servers only`()
        throws
    {
        let company = try Company("issue n1 root")
        let wire = try company.wire("n1")
        try company.run("usage=serverAuth; issue n1 root")
        #expect(try wire.refresh(as: .node("n1", hosts: [], hasPeers: false)))
    }

    @Test
    func
        `an agent rejects a renewed certificate only if it loses a usage that the current one has`()
        throws
    {
        let company = try Company("usage=clientAuth; issue faro root")
        let wire = try company.wire("faro")
        try company.run("usage=clientAuth; issue faro root")
        #expect(try wire.refresh(as: .agent))
        try company.run("usage=serverAuth; issue faro root")
        let problem = #expect(throws: CertificateProblem.self) { try wire.refresh(as: .agent) }
        #expect(problem?.description.contains("clientAuth") == true)
    }

    @Test(arguments: ["serverAuth,clientAuth", "serverAuth"])
    func
        `a client with the node's own certificate can connect at a local address that it doesn't name`(
            usage: String
        ) async throws
    {
        let company = try Company("usage=\(usage); issue n1 root; issue n2 root")
        let echo = try await Echo.start(company.wire("n1"))
        #expect(await echo.refusal(of: try company.wire("n1")) == nil)
        let refusal = try #require(await echo.refusal(of: try company.wire("n2")))
        #expect(refusal.contains("for another host or address"), "\(refusal)")
        await echo.stop()
    }

    @Test func `the error says when the server's certificate lacks serverAuth`() async throws {
        let company = try Company("usage=clientAuth; names=IP:127.0.0.1; issue n1 root")
        let echo = try await Echo.start(company.wire("n1"))
        let refusal = try #require(await echo.refusal(of: try company.wire("n1")))
        #expect(refusal.contains("lacks the extended key usage serverAuth"), "\(refusal)")
        await echo.stop()
    }
}

/// A directory with the root authority `root`, in which shell scripts issue certificates.
private struct Company {
    private static let functions = #"""
        set -e
        key='EC -pkeyopt ec_paramgen_curve:P-256' usage=serverAuth,clientAuth names=DNS:db1.example more=
        root() {
            openssl genpkey -algorithm $key -out $1.key
            openssl req -x509 -new -key $1.key -subj /CN=$1 -days 9 -out $1.pem
        }
        sign() {
            name=$1 issuer=$2
            shift 2
            openssl genpkey -algorithm $key -out $name.key
            openssl req -new -key $name.key -subj /CN=$name |
                openssl x509 -req -CA $issuer.pem -CAkey $issuer.key -days 5 -extfile extensions -out $name.pem "$@"
        }
        intermediate() {
            printf '%s\n' basicConstraints=critical,CA:TRUE "$2" >extensions
            sign $1 root
        }
        issue() {
            printf '%s\n' "subjectAltName=$names" "extendedKeyUsage=$usage" "$more" >extensions
            sign "$@"
            mkdir -p $1
            cp root.pem $1/authority.pem && mv $1.pem $1/certificate.pem && mv $1.key $1/key.pem
        }
        """#

    let directory: TemporaryDirectory

    init(_ script: String) throws {
        directory = try TemporaryDirectory()
        try run("root root; \(script)")
    }

    func run(_ script: String) throws {
        let (process, errors) = (Process(), Pipe())
        process.executableURL = URL(filePath: "/bin/sh")
        process.arguments = ["-c", "\(Self.functions)\n\(script)"]
        process.currentDirectoryURL = URL(filePath: directory.path)
        process.standardError = errors
        try process.run()
        let text = String(
            decoding: errors.fileHandleForReading.readDataToEndOfFile(),
            as: UTF8.self
        )
        process.waitUntilExit()
        try #require(process.terminationStatus == 0, "\(text)")
    }

    func wire(_ name: String) throws -> SecureWire {
        try SecureWire(folder: CertificateFolder(path: directory.path(name)))
    }
}
