import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NIOPosix
import SwiftProtobuf
import TestSupport
import Testing

@testable import LedgerClient

/// Tests failover from nodes that clients can reach but that are cut off from the leader.
struct CutOffTests {
    /// The status that a fake node reports: whether it has a leader, and its staleness.
    struct Word: Sendable {
        var hasLeader: Bool
        var age: UInt64?

        static let led = Word(hasLeader: true, age: 1)
        static let cutOff = Word(hasLeader: false, age: 3_000)

        var bytes: [UInt8] {
            var status = ProtoGetStatusResponse()
            if hasLeader { status.leaderID = "n9" }
            if let age { status.stalenessMs = age }
            return status.wireBytes
        }
    }

    /// One event loop for the nodes and the client, so that a stall of the machine delays them all equally.
    private let loop = MultiThreadedEventLoopGroup.singleton.next()

    /// Starts a node that reports these statuses in turn, and then repeats the last one.
    private func node(saying words: [Word], holdsAnswers: Bool = false) async throws -> FakeNode {
        try await FakeNode.start(
            on: loop,
            holdsAnswers: holdsAnswers,
            reads: [ServicePath.getStatus: { .success(words[min($0, words.count - 1)].bytes) }]
        )
    }

    /// Options with timeouts so long that only the failure detector can cause a failover.
    private var options: ClientOptions {
        var options = ClientOptions()
        options.timeout = .seconds(60)
        options.attemptTimeout = options.timeout
        options.connectTimeout = options.timeout
        options.failureDetectorDelay = .milliseconds(30)
        return options
    }

    @Test(arguments: [
        [Word.cutOff], [Word(hasLeader: false)], [Word(hasLeader: true, age: 300), .cutOff],
    ])
    func `the client leaves a node without a leader for a node that has one`(
        words: [Word]
    ) async throws {
        let nodes = [
            try await node(saying: words, holdsAnswers: true), try await node(saying: [.led]),
        ]
        try await withClient(of: nodes, options: options, on: loop) { client in
            _ = try await client.session.send(Sample.sell)
            #expect(nodes[1].requests.map(\.id) == nodes[0].requests.map(\.id))
        }
    }

    @Test func `the client fails over past two nodes that are both cut off`() async throws {
        let nodes = [
            try await node(saying: [.cutOff], holdsAnswers: true),
            try await node(saying: [.cutOff], holdsAnswers: true),
            try await node(saying: [.led]),
        ]
        try await withClient(of: nodes, options: options, on: loop) { client in
            _ = try await client.session.send(Sample.sell)
            #expect(nodes[2].requests.count == 1)
        }
    }

    @Test(arguments: [
        // An election is in progress.
        ([Word.cutOff], Word(hasLeader: false, age: 100)),
        // The other node is about to lose the same leader.
        ([.cutOff], Word(hasLeader: true, age: 2_990)),
        // The election ends between two status queries.
        ([.cutOff, .led], .led),
        // The node is stale, but still has a leader.
        ([Word(hasLeader: true, age: 3_000)], .led),
    ])
    func `a node isn't treated as cut off while no other node is clearly healthier`(
        own: [Word],
        other: Word
    ) async throws {
        let nodes = [try await node(saying: own), try await node(saying: [other])]
        try await withClient(of: nodes, options: options, on: loop) { client in
            let directory = client.failover.nodes
            let link = try await directory.link(to: 0, by: .now() + .seconds(60), mayMoveOn: false)
            _ = link.callers.enter()
            let isCutOff = await directory.detector(at: 0)?.isCutOff(link)
            #expect(isCutOff == false)
            #expect(nodes[0].reads.count >= 2)
        }
    }

    @Test func `a client doesn't return to its first node while that node is cut off`() async throws
    {
        let nodes = [
            try await node(saying: [.cutOff], holdsAnswers: true), try await node(saying: [.led]),
        ]
        var options = options
        options.settleTime = .milliseconds(20)
        options.homeAfter = .milliseconds(20)
        options.spreadBy = (0..<1_000).map { "store-\($0)" }.first { name in
            NodeOrder.nodes(nodes.map(\.address), for: name)[0] == nodes[0].address
        }
        try await withClient(of: nodes, options: options, on: loop) { client in
            _ = try await client.session.send(Sample.sell)
            let looks = nodes[0].reads.count
            try await eventually("it looks there twice", within: .seconds(30)) {
                nodes[0].reads.count >= looks + 2
            }
            _ = try await client.session.send(Sample.sell)
            #expect(nodes.map(\.requests.count) == [1, 2])
        }
    }
}
