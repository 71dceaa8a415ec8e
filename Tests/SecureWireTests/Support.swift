import Foundation
import GRPCWire
import NIOCore
import NIOPosix
import SecureWire
import TestSupport

/// Folders of certificates in a directory of their own.
struct Folders {
    let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
        try makeAuthority("ca")
    }

    func makeAuthority(_ name: String) throws {
        try CertificateAuthority.make(named: name, in: directory.path(name), days: 1)
    }

    /// Makes a folder, and opens it.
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

    /// Puts the files of one folder in the place of another's.
    func move(_ name: String, to other: String) throws {
        try FileManager.default.removeItem(atPath: directory.path(other))
        try FileManager.default.moveItem(
            atPath: directory.path(name),
            toPath: directory.path(other)
        )
    }
}

/// A gRPC server on loopback that says what it is told.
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

    /// A connection, in plain text without a wire.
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

    /// What comes back.
    static func say(_ text: String, on connection: GRPCClientConnection) async throws -> String {
        let reply = try await connection.unary(path, ByteBuffer(string: text)).get()
        return String(buffer: reply.message)
    }

    /// Why there is no connection; nil when there is one.
    func refusal(of wire: SecureWire?, as host: String = "127.0.0.1") async -> String? {
        do throws(GRPCStatus) {
            let connection = try await connect(wire, as: host)
            // With TLS 1.3 a client learns late that its certificate isn't wanted.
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
