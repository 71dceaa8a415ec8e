import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NIOPosix
import SwiftProtobuf
import Synchronization
import Testing

@testable import LedgerClient

/// Records the watch requests that a node receives.
private final class Questions: Sendable {
    private let list = Mutex<[ProtoWatchChangesRequest]>([])
    var all: [ProtoWatchChangesRequest] { list.withLock { $0 } }
    func add(_ question: ProtoWatchChangesRequest) { list.withLock { $0.append(question) } }
}

/// A node that streams some rows, and then ends the stream with `end` or keeps sending `idle` heartbeats.
private struct WatchedNode: Sendable {
    let server: GRPCServer
    let questions: Questions

    var address: NodeAddress {
        NodeAddress(host: "127.0.0.1", port: server.localAddress.port ?? 0)
    }

    static func start(
        _ positions: [UInt64],
        end: GRPCStatus? = nil,
        idle: ProtoReadStamp? = nil
    ) async throws -> WatchedNode {
        let questions = Questions()
        var router = GRPCRouter()
        router.serverStreaming(ServicePath.watchChanges) { bytes, call in
            let asked = [UInt8](bytes.readableBytesView)
            guard let question = try? ProtoWatchChangesRequest(serializedBytes: asked) else {
                return
            }
            questions.add(question)
            for position in positions where position > question.afterPosition {
                var message = ProtoWatchChangesResponse()
                message.entries = [row(position)]
                message.position = position
                call.send(ByteBuffer(bytes: message.wireBytes))
            }
            if let end { call.fail(end) }
            if let idle {
                var message = ProtoWatchChangesResponse()
                message.position = max(question.afterPosition, positions.last ?? 0)
                message.stamp = idle
                keepSending(ByteBuffer(bytes: message.wireBytes), call.handle)
            }
        }
        let server = try await GRPCServer.start(
            on: MultiThreadedEventLoopGroup.singleton,
            host: "127.0.0.1",
            port: 0,
            router: router
        )
        return WatchedNode(server: server, questions: questions)
    }

    private static func keepSending(_ message: ByteBuffer, _ handle: GRPCServerCallHandle) {
        handle.eventLoop.scheduleTask(in: .milliseconds(5)) {
            handle.run { call in
                guard call.isWritable else { return }
                call.send(message)
                keepSending(message, handle)
            }
        }
    }

    private static func row(_ position: UInt64) -> ProtoJournalEntry {
        var row = ProtoJournalEntry()
        row.sequence = position
        row.position = position
        row.kind = "UPSERT_ITEM"
        row.document = "MUG"
        row.requestID = "request-\(position)"
        row.answer.position = position
        row.answer.version = position
        return row
    }
}

@Suite struct `Watching changes` {
    private func withNodes(
        _ nodes: [WatchedNode],
        ageMax: Duration = .milliseconds(20),
        _ body: (EstoqueClient) async throws -> Void
    ) async throws {
        var options = ClientOptions()
        options.failureDetectorDelay = .seconds(600)
        options.watchedAgeMax = ageMax
        let client = EstoqueClient(
            nodes: nodes.map(\.address),
            actor: Sample.till,
            options: options
        )
        let result: Result<Void, any Error>
        do {
            result = .success(try await body(client))
        } catch {
            result = .failure(error)
        }
        await client.close()
        for node in nodes { await node.server.shutdown(within: .zero) }
        try result.get()
    }

    @Test func `a watch resumes on another node after the last position received`() async throws {
        let broken = try await WatchedNode.start(
            [3, 4, 5],
            end: GRPCStatus(.unavailable, "the node goes down")
        )
        let other = try await WatchedNode.start([3, 4, 5, 6, 7])
        try await withNodes([broken, other]) { client in
            let told = Mutex<[UInt64]>([])
            await #expect(throws: EstoqueError.self) {
                try await client.watch(after: Position(3), at: broken.address) {
                    entries,
                    position in
                    told.withLock { $0 += entries.map(\.position.rawValue) }
                    #expect(entries.last?.position == position)
                    return true
                }
            }
            let last = told.withLock { $0.last }
            #expect(last == 5)
            try await client.watch(after: Position(last ?? 0), at: other.address) { entries, _ in
                told.withLock { told in
                    told += entries.map(\.position.rawValue)
                    return told.last != 7
                }
            }
            #expect(told.withLock { $0 } == [4, 5, 6, 7])
        }
        #expect(broken.questions.all.map(\.afterPosition) == [3])
        #expect(other.questions.all.map(\.afterPosition) == [5])
        #expect(other.questions.all.allSatisfy { !$0.fromNow })
    }

    /// Repeating the same request on another node would deliver changes twice, or miss some.
    @Test func `a watch that has received changes isn't retried automatically when it fails`()
        async throws
    {
        let goodbye = GRPCStatus(Problem.notReady(retryDelay: Milliseconds(1)))
        let nodes = [
            try await WatchedNode.start([3, 4], end: goodbye),
            try await WatchedNode.start([3, 4, 5]),
        ]
        try await withNodes(nodes) { client in
            let told = Mutex<[UInt64]>([])
            let error = await #expect(throws: EstoqueError.self) {
                try await client.watch(after: Position(2)) { entries, position in
                    told.withLock { $0.append(position.rawValue) }
                    return position < Position(5)
                }
            }
            #expect(error?.reason == .notReady)
            #expect(told.withLock { $0 } == [3, 4])
        }
    }

    private static func aged(_ milliseconds: UInt64?) -> ProtoReadStamp {
        ProtoReadStamp.with { if let milliseconds { $0.stalenessMs = milliseconds } }
    }

    /// Returns the positions received until position 5 arrives, or until 100 heartbeats have.
    private func rows(_ client: EstoqueClient, at node: NodeAddress? = nil) async throws -> [UInt64]
    {
        let told = Mutex((rows: [UInt64](), idle: 0))
        try await client.watch(after: Position(2), at: node) { entries, _ in
            told.withLock { told in
                told.rows += entries.map(\.position.rawValue)
                if entries.isEmpty { told.idle += 1 }
                return told.rows.last != 5 && told.idle < 100
            }
        }
        return told.withLock { $0.rows }
    }

    @Test(arguments: [20, nil] as [UInt64?])
    func `a watch moves to the next node when its node becomes stale`(age: UInt64?) async throws {
        let nodes = [
            try await WatchedNode.start([3, 4], idle: Self.aged(age)),
            try await WatchedNode.start([3, 4, 5]),
        ]
        try await withNodes(nodes) { client in
            let told = try await rows(client)
            #expect(told == [3, 4, 5])
        }
        #expect(nodes.map { $0.questions.all.map(\.afterPosition) } == [[2], [4]])
    }

    @Test(arguments: ["fresh", "named", "alone", "only just begun with"])
    func `a watch stays on a node that is fresh, pinned, the only one or just connected`(
        _ what: String
    ) async throws {
        var nodes = [
            try await WatchedNode.start([3, 4], idle: Self.aged(what == "fresh" ? 19 : 900_000))
        ]
        if what != "alone" { nodes.append(try await WatchedNode.start([3, 4, 5])) }
        let named = what == "named" ? nodes[0].address : nil
        let ageMax: Duration = what == "only just begun with" ? .seconds(600) : .milliseconds(20)
        try await withNodes(nodes, ageMax: ageMax) { client in
            let told = try await rows(client, at: named)
            #expect(told == [3, 4])
        }
        #expect(nodes.flatMap(\.questions.all).count == 1)
    }

    /// An agent's stream ends normally when its client changes nodes, and the next stream must use the new node.
    @Test func `the end of a stream doesn't make its node the preferred one again`() async throws {
        let nodes = [
            try await WatchedNode.start([3]), try await WatchedNode.start([3]),
        ]
        try await withNodes(nodes) { client in
            try await client.follow(after: Position(2)) { _, _ in
                client.failover.nodes.prefer(1)
                return false
            }
            try await client.follow(after: Position(2)) { _, _ in false }
        }
        #expect(nodes.map(\.questions.all.count) == [1, 1])
    }

    @Test func `a watch without a position starts from now, and ends when its task is cancelled`()
        async throws
    {
        let node = try await WatchedNode.start([9])
        try await withNodes([node]) { client in
            await withThrowingTaskGroup { group in
                let (told, continuation) = AsyncStream.makeStream(of: JournalEntry.self)
                group.addTask {
                    try await client.watch(after: nil) { entries, _ in
                        for entry in entries { continuation.yield(entry) }
                        return true
                    }
                }
                for await entry in told {
                    #expect(entry.document?.text == "MUG")
                    #expect(entry.result == .done(.version(9)))
                    break
                }
                group.cancelAll()
                await #expect(throws: EstoqueError.self) { try await group.waitForAll() }
            }
        }
        #expect(node.questions.all.map(\.fromNow) == [true])
    }
}
