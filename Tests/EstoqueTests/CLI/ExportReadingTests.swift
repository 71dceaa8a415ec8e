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

/// Tests that exports read no more from the node than they need.
struct ExportReadingTests {
    /// Runs an export against a fake node with only the methods in `router`, and returns the lines that it wrote.
    private func export(
        _ command: (some AsyncParsableCommand).Type,
        _ words: [String] = [],
        from router: GRPCRouter
    ) async throws -> [Substring] {
        let (server, node) = try await router.startAsNode()
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let file = directory.path("export.csv")
        var parsed = try command.parse([file, "--node", node, "--timeout", "60s"] + words)
        await #expect(throws: Never.self) { try await parsed.run() }
        await server.shutdown()
        return try String(contentsOfFile: file, encoding: .utf8).split(whereSeparator: \.isNewline)
    }

    @Test func `a journal export stops at its starting position even if the journal keeps growing`()
        async throws
    {
        let pages = Mutex<UInt64>(0)
        var router = GRPCRouter()
        router.unary(ServicePath.listHistory) { _, call in
            let page = pages.withLock { count in
                count += 1
                return count
            }
            var response = ProtoListHistoryResponse()
            response.entries = [2 * page - 1, 2 * page].map { position in
                .with { ($0.sequence, $0.position, $0.kind) = (position, position, "SELL") }
            }
            response.stamp.position = 2 * page + 3
            response.nextPageToken = page < 50 ? "more" : ""
            call.respond(response.wireBytes)
        }
        let lines = try await export(ExportJournal.self, from: router)
        #expect(lines.count == 1 + 5)
        #expect(pages.withLock { $0 } == 3)
    }

    @Test func `a stock export for one location requests no rows of other locations`() async throws
    {
        let received = Mutex<[String]>([])
        var router = GRPCRouter()
        router.unary(ServicePath.getLocation) { _, call in
            var response = ProtoGetLocationResponse()
            response.location = .with {
                ($0.locationID, $0.kind, $0.state) = ("s", .store, .active)
            }
            call.respond(response.wireBytes)
        }
        router.unary(ServicePath.searchItems) { _, call in call.respond([UInt8]()) }
        router.unary(ServicePath.listStoreRows) { bytes, call in
            let request = try? ProtoListStoreRowsRequest(serializedBytes: [UInt8](buffer: bytes))
            received.withLock { $0.append(request?.locationID ?? "") }
            var response = ProtoListStoreRowsResponse()
            response.levels = [.with { ($0.sku, $0.locationID) = ("tea", "s") }]
            call.respond(response.wireBytes)
        }
        let lines = try await export(ExportStock.self, ["--at", "s"], from: router)
        #expect(lines.count == 1 + 1)
        #expect(received.withLock { $0 } == ["s", "s"])
    }
}
