import Foundation
import GRPCWire
import SecureWire
import TestSupport
import Testing

@Suite struct HandshakeTests {
    private static let here = ["localhost", "127.0.0.1"]

    @Test func aClientAndAServerOfOneAuthorityTalk() async throws {
        let folders = try Folders()
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: Self.here)))
        let client = try folders.wire("till", .client("till", hosts: []))
        let connection = try await echo.connect(client)
        #expect(try await Echo.say("olá", on: connection) == "olá")
        await connection.close()
        await echo.stop()
    }

    @Test func aServerIsKnownByItsAddress() async throws {
        let folders = try Folders()
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: ["10.1.2.3"])))
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("for another host or address"), "\(refusal)")
        let byName = try #require(await echo.refusal(of: client, as: "shop_db"))
        #expect(byName.contains("a name without underscores"), "\(byName)")
        await echo.stop()
    }

    @Test func anotherAuthoritysServerIsRefused() async throws {
        let folders = try Folders()
        try folders.makeAuthority("other")
        let server = try folders.wire("n1", .node("n1", hosts: Self.here), by: "other")
        let echo = try await Echo.start(server)
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("of no authority in authority.pem"), "\(refusal)")
        await echo.stop()
    }

    @Test func anExpiredCertificateIsNamedAsThat() async throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here), days: -1)
        let echo = try await Echo.start(server)
        let client = try folders.wire("till", .client("till", hosts: []))
        let refusal = try #require(await echo.refusal(of: client))
        #expect(refusal.contains("certificate expired on 2"), "\(refusal)")
        await echo.stop()
    }

    @Test func whoShowsACertificateMustHaveAGoodOne() async throws {
        let folders = try Folders()
        try folders.makeAuthority("other")
        let echo = try await Echo.start(folders.wire("n1", .node("n1", hosts: Self.here)))
        try folders.issue("stranger", .client("till", hosts: []), by: "other")
        // It trusts the server's authority, and is of another one itself.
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

    @Test func plainTextIsLetInOnlyWhileItIsAllowed() async throws {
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

    @Test func newFilesAreTakenWhileConnectionsGoOn() async throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here))
        let client = try folders.wire("till", .client("till", hosts: []))
        let echo = try await Echo.start(server)
        let connection = try await echo.connect(client)
        #expect(try server.refresh() == false)

        // A new authority, which this client doesn't know yet.
        try folders.makeAuthority("next")
        try folders.issue("new", .node("n1", hosts: Self.here), by: "next")
        try folders.move("new", to: "n1")
        #expect(try server.refresh())
        #expect(try await Echo.say("still here", on: connection) == "still here")
        #expect(await echo.refusal(of: client) != nil)
        await connection.close()
        await echo.stop()
    }

    @Test func certificatesThatAreNotValidReplaceNoneThatAre() throws {
        let folders = try Folders()
        let server = try folders.wire("n1", .node("n1", hosts: Self.here))
        let end = server.validUntil
        try folders.issue("old", .node("n1", hosts: Self.here), days: -1)
        try folders.move("old", to: "n1")
        let problem = #expect(throws: CertificateProblem.self) { try server.refresh() }
        #expect(problem?.description.contains("expired on 2") == true)
        #expect(server.validUntil == end && server.lapse(at: .now) == nil)

        // By a clock that is far behind none is valid, and the newer files are the better guess.
        let behind = Date(timeIntervalSince1970: 0)
        #expect(server.lapse(at: behind)?.hasPrefix("are not valid before 2") == true)
        #expect(try server.refresh(at: behind))
    }

    @Test func filesThatMakeNoSenseChangeNothing() async throws {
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
