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
    /// Imports a text into a cluster with a member of `version`, and returns the commands that were sent.
    private func imported(
        _ text: String,
        by command: (some AsyncParsableCommand).Type,
        _ version: String
    ) async throws -> ProtoBatchRequest {
        let sent = Mutex<ProtoBatchRequest?>(nil)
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
        router.unary(ServicePath.getItem) { _, call in
            let problem = Problem(reason: .itemNotFound, message: "no item")
            call.fail(GRPCStatus(problem.code, problem.message, details: problem.statusBytes()))
        }
        router.unary(ServicePath.batch) { bytes, call in
            let batch = try? ProtoBatchRequest(serializedBytes: Array(bytes.readableBytesView))
            sent.withLock { $0 = batch }
            call.fail(GRPCStatus(.invalidArgument, "that ends it"))
        }
        let (server, node) = try await router.startAsNode()
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let file = directory.path("file.csv")
        try text.write(toFile: file, atomically: false, encoding: .utf8)
        // Retry the import, because on a stalling machine it may time out before it sends its line.
        try await eventually("the import sends its line") {
            var parsed = try? command.parse([file, "--node", node])
            try? await parsed?.run()
            return sent.withLock { $0 != nil }
        }
        await server.shutdown()
        return sent.withLock { $0 ?? ProtoBatchRequest() }
    }

    @Test(arguments: [("0.2.0", ""), ("0.3.0", "Rua Nova")])
    func `an import sends a location's address only if every member can store it`(
        version: String,
        address: String
    ) async throws {
        let text = "id,name,address\nporto,Porto,Rua Nova\n"
        let sent = try await imported(text, by: ImportLocations.self, version)
        #expect(sent.commands.map(\.upsertLocation.address) == [address])
    }

    @Test(arguments: [("0.2.0", " "), ("0.3.0", "nuts kg")])
    func `another system's export has variants and weights only if every member can store them`(
        version: String,
        goods: String
    ) async throws {
        let sent = try await imported(
            "Handle,SKU,Name,Sold by weight,Option 1 name,Option 1 value\nnuts,n1,Nuts,Y,Salt,None\n",
            by: ImportItems.self,
            version
        )
        let item = try #require(sent.commands.first).upsertItem
        #expect(item.title == "Nuts - None")
        #expect("\(item.product) \(item.unit)" == goods)
    }
}
