import ArgumentParser
import Foundation
import GRPCWire
import LedgerAPI
import NIOCore
import Synchronization
import TestSupport
import Testing

@testable import CLI

struct ImportTimeoutTests {
    @Test func `an import retries a read that a busy node leaves unanswered`() async throws {
        let received = Mutex(0)
        var router = GRPCRouter()
        router.unary(ServicePath.listTable) { _, call in
            let isFirst = received.withLock { count in
                count += 1
                return count == 1
            }
            if !isFirst { call.fail(GRPCStatus(.invalidArgument, "that ends it")) }
        }
        let (server, node) = try await router.startAsNode()
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let file = directory.path("items.csv")
        try "sku,title\ntea,Tea\n".write(toFile: file, atomically: false, encoding: .utf8)
        // Retry the import, because on a stalling machine it may time out before it reads the locations.
        try await eventually("the import reads the locations") {
            try? await ImportItems.parse([file, "--node", node]).run()
            return received.withLock { $0 > 0 }
        }
        await server.shutdown()
        #expect(received.withLock { $0 } > 1)
    }
}
