import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import SwiftProtobuf
import Synchronization
import Testing

@testable import AgentCore
@testable import StoreAgent

/// Tests the agent's gRPC connection against fake nodes.
struct GRPCClusterConnectionTests {
    /// A fake node that streams one change message for each position, and then breaks the stream.
    private struct Node: Sendable {
        let server: GRPCServer
        let cursors: Cursors

        var address: NodeAddress {
            NodeAddress(host: "127.0.0.1", port: server.localAddress.port ?? 0)
        }

        static func start(_ positions: ClosedRange<UInt64>) async throws -> Node {
            let cursors = Cursors()
            var router = GRPCRouter()
            router.serverStreaming(ServicePath.watchChanges) { bytes, call in
                let requested = [UInt8](bytes.readableBytesView)
                guard let payload = try? ProtoWatchChangesRequest(serializedBytes: requested) else {
                    return call.fail(GRPCStatus(.invalidArgument, "no question"))
                }
                cursors.add(payload.afterPosition)
                for position in positions where position > payload.afterPosition {
                    var message = ProtoWatchChangesResponse()
                    message.position = position
                    call.send(ByteBuffer(bytes: message.wireBytes))
                }
                call.fail(GRPCStatus(.unavailable, "the node goes down"))
            }
            let server = try await GRPCServer.start(
                on: MultiThreadedEventLoopGroup.singleton,
                host: "127.0.0.1",
                port: 0,
                router: router
            )
            return Node(server: server, cursors: cursors)
        }
    }

    private final class Cursors: Sendable {
        private let list = Mutex<[UInt64]>([])
        var all: [UInt64] { list.withLock { $0 } }
        func add(_ cursor: UInt64) { list.withLock { $0.append(cursor) } }
    }

    private func serve(
        _ router: GRPCRouter,
        timeout: Duration
    ) async throws -> (GRPCServer, GRPCClusterConnection) {
        let server = try await GRPCServer.start(
            on: MultiThreadedEventLoopGroup.singleton,
            host: "127.0.0.1",
            port: 0,
            router: router
        )
        let node = NodeAddress(host: "127.0.0.1", port: server.localAddress.port ?? 0)
        let cluster = GRPCClusterConnection(at: LocationID(unchecked: "s1"), timeout: timeout) {
            EstoqueClient(nodes: [node], actor: Actor(unchecked: "s1"))
        }
        return (server, cluster)
    }

    @Test
    func `the mirror's page size grows while pages arrive quickly, and shrinks after a timeout`()
        async throws
    {
        let sizes = Cursors()
        var router = GRPCRouter()
        router.unary(ServicePath.searchItems) { bytes, call in
            let requested = try? ProtoSearchItemsRequest(serializedBytes: [UInt8](buffer: bytes))
            sizes.add(UInt64(requested?.pageSize ?? 0))
            guard requested?.pageToken != "slow" else { return }
            call.respond(ProtoSearchItemsResponse.with { $0.nextPageToken = "more" }.wireBytes)
        }
        let (server, cluster) = try await serve(router, timeout: .seconds(2))
        for token in Array(repeating: "more", count: 6) + ["slow", "more"] {
            _ = await cluster.answer(
                ClusterCall(id: 1, payload: .page(.items, token: token, atLeast: Position(0)))
            )
        }
        await cluster.close()
        await server.shutdown(within: .zero)
        #expect(sizes.all.first == 64)
        #expect(sizes.all.dropLast().last == 500)
        #expect((64...250).contains(try #require(sizes.all.last)))
    }

    private static let skus = (0..<ClusterCall.itemsMax).map { SKU(unchecked: "S\($0)") }

    @Test
    func
        `edited items are fetched in growing batches, with session consistency at the edit's position`()
        async throws
    {
        let (sizes, positions) = (Cursors(), Cursors())
        var router = GRPCRouter()
        router.unary(ServicePath.batchGetItems) { bytes, call in
            let requested = try? ProtoBatchGetItemsRequest(serializedBytes: [UInt8](buffer: bytes))
            sizes.add(UInt64(requested?.skus.count ?? 0))
            positions.add(
                requested?.consistency.level == .session
                    ? requested?.consistency.minPosition ?? 0 : 0
            )
            call.respond([UInt8]())
        }
        let (server, cluster) = try await serve(router, timeout: .seconds(30))
        for _ in 0..<8 {
            let answer = await cluster.answer(
                ClusterCall(id: 1, payload: .items(Self.skus, atLeast: Position(7)))
            )
            #expect(answer == .items([], ofFirst: Int(try #require(sizes.all.last))))
        }
        await cluster.close()
        await server.shutdown(within: .zero)
        #expect(sizes.all.first == 16)
        #expect(sizes.all.last == UInt64(APILimits.skusPerReadMax))
        #expect(Set(positions.all) == [7])
    }

    @Test func `a mirror page is accepted even if it exceeds the size limit for requests`()
        async throws
    {
        var router = GRPCRouter()
        router.unary(ServicePath.searchItems) { _, call in
            let token = String(repeating: "x", count: 5 << 20)
            call.respond(ProtoSearchItemsResponse.with { $0.nextPageToken = token }.wireBytes)
        }
        let (server, cluster) = try await serve(router, timeout: .seconds(30))
        let answer = await cluster.answer(
            ClusterCall(id: 1, payload: .page(.items, token: nil, atLeast: Position(0)))
        )
        await cluster.close()
        await server.shutdown(within: .zero)
        let length =
            if case .page(let page) = answer { page.nextToken?.utf8.count } else { 0 as Int? }
        #expect(length == 5 << 20)
    }

    /// Reporting a lost feed would make the agent register again, which is a write, and all of that node's agents would
    /// do so at once.
    @Test func `a feed resumes at another node when its node fails, without losing changes`()
        async throws
    {
        let nodes = [try await Node.start(1...3), try await Node.start(1...5)]
        let cluster = GRPCClusterConnection(at: LocationID(unchecked: "s1")) {
            var options = ClientOptions()
            options.failureDetectorDelay = .seconds(600)
            return EstoqueClient(
                nodes: nodes.map(\.address),
                actor: Actor(unchecked: "s1"),
                options: options
            )
        }
        let reported = Cursors()
        let loss = await cluster.follow(after: Position(0)) { rows, through in
            #expect(rows.isEmpty)
            reported.add(through.rawValue)
            return through < Position(5)
        }
        #expect(loss == .broken)
        #expect(reported.all == [1, 2, 3, 4, 5])
        #expect((nodes[0].cursors.all + nodes[1].cursors.all).contains(3))
        await cluster.close()
        for node in nodes { await node.server.shutdown(within: .zero) }
    }
}
