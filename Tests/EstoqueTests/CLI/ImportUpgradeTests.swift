import ArgumentParser
import Foundation
import GRPCWire
import LedgerAPI
import NIOCore
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing

@testable import CLI

struct ImportUpgradeTests {
    @Test(arguments: [("0.2.0", ""), ("0.3.0", "Rua Nova")])
    func `an import sends a location's address only if every member can store it`(
        version: String,
        address: String
    ) async throws {
        let sent = Mutex<[String]>([])
        var router = GRPCRouter()
        router.unary(ServicePath.getStatus) { _, call in
            let status = ProtoGetStatusResponse.with {
                $0.versions = ["n1": "0.3.0", "n2": version]
            }
            call.respond(status.wireBytes)
        }
        router.unary(ServicePath.listTable) { _, call in call.respond([UInt8]()) }
        router.unary(ServicePath.getLocation) { _, call in
            let problem = Problem(reason: .locationNotFound, message: "no location")
            call.fail(GRPCStatus(problem.code, problem.message, details: problem.statusBytes()))
        }
        router.unary(ServicePath.batch) { bytes, call in
            let batch = try? ProtoBatchRequest(serializedBytes: Array(bytes.readableBytesView))
            sent.withLock { $0 = batch?.commands.map(\.upsertLocation.address) ?? [] }
            call.fail(GRPCStatus(.invalidArgument, "that ends it"))
        }
        let (server, node) = try await router.startAsNode()
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let file = directory.path("locations.csv")
        try "id,name,address\nporto,Porto,Rua Nova\n".write(
            toFile: file,
            atomically: false,
            encoding: .utf8
        )
        // Retry the import, because on a stalling machine it may time out before it sends its line.
        try await eventually("the import sends its line") {
            try? await ImportLocations.parse([file, "--node", node]).run()
            return sent.withLock { !$0.isEmpty }
        }
        await server.shutdown()
        #expect(sent.withLock { $0 } == [address])
    }
}
