import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import SwiftProtobuf
import Testing

/// One log entry can produce a very large change message, such as when hundreds of large holds expire.
struct LongChangeTests {
    @Test func `a watcher can receive a message larger than 64 MiB`() async throws {
        var router = GRPCRouter()
        router.serverStreaming(ServicePath.watchChanges) { _, call in
            var bytes = ByteBuffer(
                bytes: ProtoWatchChangesResponse.with { $0.position = 7 }.wireBytes
            )
            // An unknown field of 65 MiB.
            bytes.writeBytes([15 << 3 | 2, 0x80, 0x80, 0xC0, 0x20])
            bytes.writeRepeatingByte(0, count: 65 << 20)
            call.send(bytes)
        }
        let (group, host) = (MultiThreadedEventLoopGroup.singleton, "127.0.0.1")
        let server = try await GRPCServer.start(on: group, host: host, port: 0, router: router)
        let node = NodeAddress(host: host, port: server.localAddress.port ?? 0)
        let client = EstoqueClient(nodes: [node], actor: Actor(unchecked: "watcher"))
        await #expect(throws: Never.self) {
            try await client.watch(after: Position(0)) { _, position in
                #expect(position == Position(7))
                return false
            }
        }
        await client.close()
        await server.shutdown(within: .zero)
    }
}
