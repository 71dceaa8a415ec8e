import Foundation
import GRPCWire
import NIOCore
import NIOPosix
import SecureWire
import TestSupport

/// A temporary directory with a certificate authority and the folders that it issues.
struct Folders {
    let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
        try makeAuthority("ca")
    }

    func makeAuthority(_ name: String) throws {
        try CertificateAuthority.make(named: name, in: directory.path(name), days: 1)
    }

    /// Issues a certificate folder, and loads it.
    func wire(
        _ name: String,
        _ holder: CertificateAuthority.Holder,
        by authority: String = "ca",
        days: Int = 1,
        allowsPlaintext: Bool = false
    ) throws -> SecureWire {
        try issue(name, holder, by: authority, days: days)
        let folder = CertificateFolder(path: directory.path(name))
        return try SecureWire(folder: folder, allowsPlaintext: allowsPlaintext)
    }

    func issue(
        _ name: String,
        _ holder: CertificateAuthority.Holder,
        by authority: String = "ca",
        days: Int = 1
    ) throws {
        try CertificateAuthority(in: directory.path(authority))
            .issue(to: holder, in: directory.path(name), days: days)
    }

    /// Replaces the folder `other` with the folder `name`.
    func move(_ name: String, to other: String) throws {
        try FileManager.default.removeItem(atPath: directory.path(other))
        try FileManager.default.moveItem(
            atPath: directory.path(name),
            toPath: directory.path(other)
        )
    }
}

/// A gRPC echo server on loopback.
struct Echo {
    private static let path = "/test.Echo/Say"

    let server: GRPCServer

    static func start(_ wire: SecureWire) async throws -> Echo {
        var router = GRPCRouter()
        router.unary(path) { request, call in call.respond(request) }
        let server = try await GRPCServer.start(
            on: MultiThreadedEventLoopGroup.singleton,
            host: "127.0.0.1",
            port: 0,
            router: router,
            prepareChannel: { try wire.accept($0, from: .rpc) }
        )
        return Echo(server: server)
    }

    /// Connects to the server, in plaintext if `wire` is nil.
    func connect(
        _ wire: SecureWire?,
        as host: String = "127.0.0.1"
    ) async throws(GRPCStatus) -> GRPCClientConnection {
        var prepare: (@Sendable (any Channel) throws -> Void)?
        if let wire {
            prepare = { try wire.dialServer($0, host: host) }
        }
        return try await GRPCClientConnection.connect(
            host: "127.0.0.1",
            port: server.localAddress.port ?? 0,
            on: MultiThreadedEventLoopGroup.singleton,
            prepareChannel: prepare
        )
    }

    /// Sends `text`, and returns the echo.
    static func say(_ text: String, on connection: GRPCClientConnection) async throws -> String {
        let reply = try await connection.call(path, ByteBuffer(string: text))
        return String(buffer: reply.message)
    }

    /// Returns the reason why connecting or calling fails, or nil if both work.
    func refusal(of wire: SecureWire?, as host: String = "127.0.0.1") async -> String? {
        do throws(GRPCStatus) {
            let connection = try await connect(wire, as: host)
            // Make a call too, because with TLS 1.3 a client learns only after the handshake that its certificate was
            // rejected.
            defer { Task { await connection.close() } }
            return await Self.failure(on: connection)
        } catch {
            return error.message
        }
    }

    private static func failure(on connection: GRPCClientConnection) async -> String? {
        do {
            _ = try await say("?", on: connection)
            return nil
        } catch {
            return "\(error)"
        }
    }

    func stop() async { await server.shutdown(within: .zero) }
}
