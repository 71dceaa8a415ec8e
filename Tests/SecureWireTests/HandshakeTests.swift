import Foundation
import GRPCWire
import SecureWire
import TestSupport
import Testing

@Suite struct HandshakeTests {
    private static let here = ["localhost", "127.0.0.1"]

    @Test func `a client and a server with the same authority can connect`() async throws {
        let folders = try Folders()
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: Self.here)))
        let client = try folders.wire("till", .client("till", hosts: []))
        let connection = try await echo.connect(client)
        #expect(try await Echo.say("olá", on: connection) == "olá")
        await connection.close()
        await echo.stop()
    }

    @Test func `a server whose certificate is for another host is rejected`() async throws {
        let folders = try Folders()
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: ["10.1.2.3"])))
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("for another host or address"), "\(refusal)")
        let byName = try #require(await echo.refusal(of: client, as: "shop_db"))
        #expect(byName.contains("a name without underscores"), "\(byName)")
        await echo.stop()
    }

    @Test func `a server with a certificate from another authority is rejected`() async throws {
        let folders = try Folders()
        try folders.makeAuthority("other")
        let server = try folders.wire("n1", .node("n1", hosts: Self.here), by: "other")
        let echo = try await Echo.start(server)
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("not issued by an authority in authority.pem"), "\(refusal)")
        await echo.stop()
    }

    @Test func `the error says when the server's certificate has expired`() async throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here), days: -1)
        let echo = try await Echo.start(server)
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("certificate expired on 2"), "\(refusal)")
        await echo.stop()
    }

    @Test func `a client certificate from an untrusted authority is rejected`() async throws {
        let folders = try Folders()
        try folders.makeAuthority("other")
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: Self.here)))
        try folders.issue("stranger", .client("till", hosts: []), by: "other")
        // The client trusts the server's authority, but its own certificate comes from another authority.
        let trusted = folders.directory.path("ca/authority.pem")
        let text = try String(contentsOfFile: trusted, encoding: .utf8)
        try text.write(
            toFile: folders.directory.path("stranger/authority.pem"),
            atomically: true,
            encoding: .utf8
        )
        let folder = CertificateFolder(path: folders.directory.path("stranger"))
        let refusal = try #require(await echo.refusal(of: try SecureWire(folder: folder)))
        #expect(refusal.contains("TLS: "), "\(refusal)")
        await echo.stop()
    }

    @Test func `a plaintext client is accepted only if plaintext is allowed`() async throws {
        let folders = try Folders()
        let server = try folders.wire(
            "n1",
            .node("n1", hosts: Self.here),
            allowsPlaintext: true
        )
        let client = try folders.wire("till", .client("till", hosts: []))
        let both = try await Echo.start(server)
        #expect(await both.refusal(of: nil) == nil)
        #expect(await both.refusal(of: client) == nil)
        await both.stop()

        let folder = CertificateFolder(path: folders.directory.path("n1"))
        let closed = try await Echo.start(SecureWire(folder: folder))
        #expect(await closed.refusal(of: nil) != nil)
        #expect(await closed.refusal(of: client) == nil)
        await closed.stop()
    }

    @Test func `renewed certificates apply to new connections, and open ones keep working`()
        async throws
    {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here))
        let client = try folders.wire("till", .client("till", hosts: []))
        let echo = try await Echo.start(server)
        let connection = try await echo.connect(client)
        #expect(try server.refresh() == false)

        // Switch the server to a new authority, which this client doesn't trust yet.
        try folders.makeAuthority("next")
        try folders.issue("new", .node("n1", hosts: Self.here), by: "next")
        try folders.move("new", to: "n1")
        #expect(try server.refresh())
        #expect(try await Echo.say("still here", on: connection) == "still here")
        #expect(await echo.refusal(of: client) != nil)
        await connection.close()
        await echo.stop()
    }

    @Test func `an expired certificate doesn't replace a valid one`() throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here))
        let end = server.validUntil
        try folders.issue("old", .node("n1", hosts: Self.here), days: -1)
        try folders.move("old", to: "n1")
        let problem = #expect(throws: CertificateProblem.self) { try server.refresh() }
        #expect(problem?.description.contains("expired on 2") == true)
        #expect(server.validUntil == end && server.lapse(at: .now) == nil)

        // On a clock that is far behind, neither certificate is valid, and then the newer files are preferred.
        let behind = Date(timeIntervalSince1970: 0)
        #expect(server.lapse(at: behind)?.hasPrefix("are not valid before 2") == true)
        #expect(try server.refresh(at: behind))
    }

    @Test func `a corrupt key file leaves the current certificate in use`() async throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here))
        let client = try folders.wire("till", .client("till", hosts: []))
        let echo = try await Echo.start(server)
        let key = folders.directory.path("n1/key.pem")
        try "no key".write(toFile: key, atomically: true, encoding: .utf8)
        #expect(throws: CertificateProblem.self) { try server.refresh() }
        #expect(await echo.refusal(of: client) == nil)
        await echo.stop()
    }
}
