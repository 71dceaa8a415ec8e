import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

@Suite struct `A replica fetches a snapshot from a peer` {
    /// Returns a cluster in which one follower lacks entries that the others have compacted away.
    private func laggard(
        _ change: (inout ReplicaSettings) -> Void = { _ in }
    ) throws -> (cluster: TestCluster, lagging: NodeID) {
        var cluster = try TestCluster(3, change: change)
        let leader = try cluster.electLeader()
        let lagging = try unwrap(cluster.followers.last)
        cluster.cut = [lagging]
        for (place, command) in [Command.item("tea"), .place("s1")].enumerated() {
            _ = cluster.execute(command, id: "s\(place)", at: leader)
        }
        for place in 0..<20 {
            _ = cluster.execute(.receive(1, "tea", at: "s1"), id: "r\(place)", at: leader)
        }
        cluster.compactAll()
        cluster.cut = []
        return (cluster, lagging)
    }

    private func digest(_ cluster: TestCluster, _ id: NodeID?) -> LedgerDigest? {
        id.flatMap { cluster.nodes[$0]?.machine.state.digest() }
    }

    @Test
    func `a node that needs compacted entries catches up with a snapshot, sent chunk by chunk`()
        throws
    {
        var (cluster, lagging) = try laggard()
        cluster.run(ticks: 200)
        #expect(cluster.installs == [lagging])
        let leader = try #require(cluster.leader)
        #expect(cluster.nodes[lagging]?.appliedIndex == cluster.nodes[leader]?.appliedIndex)
        #expect(digest(cluster, lagging) == digest(cluster, leader))
        // Four growing chunks probe the link, and then the chunks have the standard size.
        let lengths = zip(cluster.requestedOffsets.dropFirst(), cluster.requestedOffsets).map(-)
        #expect(lengths.map { $0 >> 10 } == [16, 32, 64, 128] + Array(repeating: 256, count: 8))
        // The node continues with the log, and answers requests like any other.
        let result = cluster.execute(.receive(5, "tea", at: "s1"), id: "more", at: lagging)
        #expect(result?.answer != nil)
        cluster.run(ticks: 20)
        #expect(digest(cluster, lagging) == digest(cluster, leader))
    }

    @Test(arguments: 1...13)
    func `rule 23: a snapshot transfer resumes from a lost chunk, whichever chunk is lost`(
        lost: Int
    ) throws {
        var (cluster, lagging) = try laggard()
        cluster.lostChunks = [lost]
        cluster.run(ticks: 400)
        #expect(cluster.installs == [lagging])
        // Each chunk is sent once and the lost one twice, so the transfer never restarts.
        #expect(cluster.sentChunks == Set(cluster.requestedOffsets).count + 1)
        #expect(cluster.requestedOffsets == cluster.requestedOffsets.sorted())
    }

    @Test func `rule 23: a stalled snapshot transfer is abandoned, and the leader offers again`()
        throws
    {
        var (cluster, lagging) = try laggard { $0.snapshotRetriesMax = 2 }
        cluster.lostChunks = Set(3...8)
        cluster.run(ticks: 1500)
        #expect(cluster.installs == [lagging])
        #expect(cluster.requestedOffsets.count { $0 == 0 } >= 2)
    }

    @Test
    func `rule 23: if the leader dies during a snapshot transfer, its successor sends its own`()
        throws
    {
        var (cluster, lagging) = try laggard()
        let leader = try #require(cluster.leader)
        cluster.lostChunks = Set(2...400)
        cluster.run(ticks: 60)
        #expect(cluster.installs.isEmpty)
        cluster.lostChunks = []
        cluster.cut = [leader]
        cluster.run(ticks: 1500)
        #expect(cluster.installs == [lagging])
        #expect(cluster.leader != leader)
        let next = try #require(cluster.leader)
        #expect(digest(cluster, lagging) == digest(cluster, next))
    }

    @Test
    func `snapshot chunks are sent no faster than the rate limit, and don't delay heartbeats`()
        throws
    {
        var (cluster, lagging) = try laggard { $0.snapshotBytesPerSecond = 1_000_000 }
        let leader = try #require(cluster.leader)
        // At 1 MB/s plus the first burst, little more than half of the 2.5 MB has arrived after 1.2 s.
        cluster.run(ticks: 120)
        #expect(try #require(cluster.requestedOffsets.last) <= 1_500_000)
        #expect(cluster.installs.isEmpty)
        #expect(cluster.leader == leader)
        cluster.run(ticks: 400)
        #expect(cluster.installs == [lagging])
    }

    @Test func `on a slow link no snapshot chunk is sent twice, and heartbeats still get through`()
        throws
    {
        var (cluster, lagging) = try laggard()
        // At 2 Mbit/s the whole snapshot takes ten seconds.
        cluster.lineRate = 250_000
        cluster.run(ticks: 100)
        for _ in 0..<1_100 where cluster.installs.isEmpty {
            cluster.run(ticks: 1)
            try #require(cluster.nodes[lagging]?.raftStatus.leader == cluster.leader)
        }
        #expect(cluster.installs == [lagging])
        #expect(cluster.sentChunks == Set(cluster.requestedOffsets).count)
    }

    @Test func `a peer that is late with every other request still gets full-size snapshot chunks`()
    {
        var length = AdaptiveChunkSize(standard: 256 << 10, bytesPerSecond: 64 << 20)
        var now = NodeInstant(nanoseconds: 0)
        for number in 0..<30 {
            length.send(from: 0, now: now)
            let isLate = number > 5 && number % 2 == 0
            now = now.advanced(byNanoseconds: isLate ? 450_000_000 : 1_000_000)
            length.requested(for: length.bytes, now: now)
        }
        #expect(length.bytes == 256 << 10)
    }

    @Test func `snapshot chunks grow to use the bandwidth of a link with high latency`() throws {
        var (cluster, lagging) = try laggard()
        // At 100 Mbit/s the snapshot takes 2.4 s; one standard chunk per round trip would take 7 s more.
        (cluster.copyBytes, cluster.lineRate) = (30_000_000, 12_500_000)
        cluster.delays[lagging] = 60_000_000
        cluster.run(ticks: 500)
        #expect(cluster.installs == [lagging])
    }

    @Test func `a new node gets a snapshot, then the log, and then becomes a voter`() throws {
        var cluster = try TestCluster(3, spares: 1)
        let leader = try cluster.electLeader()
        _ = cluster.execute(.item("tea"), id: "1", at: leader)
        _ = cluster.execute(.place("s1"), id: "2", at: leader)
        cluster.compactAll()
        let follower = try unwrap(cluster.followers.first)
        let result = cluster.administer(
            .change(.add("n4", address: "h:1", asLearner: false), expecting: nil),
            at: follower
        )
        guard case .accepted = result else {
            Issue.record("not accepted: \(String(describing: result))")
            return
        }
        cluster.run(ticks: 200)
        #expect(cluster.installs == ["n4"])
        for id in cluster.ids {
            let configuration = cluster.nodes[id]?.raftStatus.configuration.configuration
            #expect(configuration?.voters == ["n1", "n2", "n3", "n4"])
            #expect(configuration?.isJoint == false)
        }
        #expect(digest(cluster, "n4") == digest(cluster, leader))
        #expect(cluster.nodes["n4"]?.appliedConfiguration.configuration.address(of: "n4") == "h:1")
    }
}

@Suite struct `Admin requests work at any node` {
    @Test func `a leadership transfer that is requested at a follower moves leadership`() throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let target = try unwrap(cluster.followers.first)
        let result = cluster.administer(.transferLeadership(to: target), at: target)
        #expect(result == .transferring(to: target))
        cluster.run(ticks: 20)
        #expect(cluster.leader == target)
        #expect(cluster.leader != leader)
    }

    @Test func `a refused admin request returns to the follower with its reason`() throws {
        var cluster = try TestCluster(3)
        _ = try cluster.electLeader()
        let follower = try unwrap(cluster.followers.first)
        let result = cluster.administer(.change(.remove("n9"), expecting: nil), at: follower)
        guard case .refused(let refusal) = result else {
            Issue.record("not refused: \(String(describing: result))")
            return
        }
        #expect(refusal.reason == .unknownNode)
        let moved = cluster.administer(
            .change(.remove("n1"), expecting: LogIndex(77)),
            at: follower
        )
        guard case .refused(let second) = moved else {
            Issue.record("not refused: \(String(describing: moved))")
            return
        }
        #expect(second.reason == .configurationMoved)
    }

    @Test func `an admin request fails with noLeader when the cluster has no leader`() throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let others = cluster.followers
        cluster.cut = Set(others)
        cluster.run(ticks: 100)
        #expect(
            cluster.administer(.transferLeadership(to: nil), at: leader) == .noLeader
        )
    }

    @Test func `an admin request forwarded to a leader that is then lost has an unknown outcome`()
        throws
    {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let follower = try unwrap(cluster.followers.first)
        cluster.cut = [leader]
        let result = cluster.administer(.change(.remove("n1"), expecting: nil), at: follower)
        #expect(result == .unknown)
    }

    @Test(arguments: [
        AdminRequest.transferLeadership(to: nil), .transferLeadership(to: "n1"),
        .change(.add("n4", address: "a:1", asLearner: true), expecting: LogIndex(7)),
        .change(.add("n4", address: "", asLearner: false), expecting: nil),
        .change(.remove("n1"), expecting: nil), .change(.promote("n1"), expecting: nil),
        .change(.demote("n1"), expecting: LogIndex(0)),
        .change(.replace("n1", with: "n2", address: "[::1]:9"), expecting: nil),
        .change(.exactly(voters: ["n1", "n2"], learners: ["n3"]), expecting: nil),
    ])
    func `a forwarded admin request survives encoding, and every truncated one is refused`(
        request: AdminRequest
    ) throws {
        var bytes: [UInt8] = []
        PeerMessage.admin(id: 9, request).encode(into: &bytes)
        #expect(try PeerMessage(decoding: bytes.span.bytes) == .admin(id: 9, request))
        for count in 0..<bytes.count {
            #expect(throws: PeerMessageError.self) {
                _ = try PeerMessage(decoding: bytes.span.bytes.extracting(first: count))
            }
        }
    }

    @Test(arguments: [
        PeerMessage.adminReply(id: 1, .accepted(LogIndex(3))),
        .adminReply(id: 1, .transferring(to: "n2")), .adminReply(id: 1, .noLeader),
        .adminReply(id: 1, .unknown),
        .adminReply(id: 1, .refused(AdminRefusal(.retired, "gone"))),
        .snapshotRequest(LogPosition(index: 7, term: 2), offset: 99),
        .snapshotGone(LogPosition(index: 7, term: 2)), .clockQuery(id: 5),
        .snapshotWanted(atLeast: 77),
        .forwardReply(id: 4, .remembered(key: "order-7", at: 12)),
        .clockReply(id: 5, wallMicroseconds: 1_700_000_000_000_000),
        .snapshotChunk(
            LogPosition(index: 7, term: 2),
            SnapshotChunk(
                offset: 1,
                totalBytes: 4,
                totalChecksum: 5,
                checksum: 6,
                bytes: [1, 2, 3]
            )
        ),
    ])
    func `peer messages survive encoding and decoding`(message: PeerMessage) throws {
        var bytes: [UInt8] = []
        message.encode(into: &bytes)
        #expect(try PeerMessage(decoding: bytes.span.bytes) == message)
    }

    @Test func `a snapshot chunk that extends past the snapshot's end fails to decode`() throws {
        var bytes: [UInt8] = []
        let chunk = SnapshotChunk(
            offset: 3,
            totalBytes: 4,
            totalChecksum: 0,
            checksum: 0,
            bytes: [1, 2]
        )
        PeerMessage.snapshotChunk(LogPosition(index: 7, term: 2), chunk).encode(into: &bytes)
        #expect(throws: PeerMessageError.badField) {
            _ = try PeerMessage(decoding: bytes.span.bytes)
        }
    }
}

@Suite struct `Entries that a node can't understand` {
    @Test func `rule 21: an entry of an unknown kind halts the node`() throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let status = try #require(cluster.nodes[leader]?.raftStatus)
        let strange = Entry(
            term: status.term,
            index: status.last.index.next,
            kind: EntryKind(rawValue: 77),
            payload: []
        )
        let follower = try unwrap(cluster.followers.first)
        let append = Append(previous: status.last, commit: strange.index, entries: [strange])
        cluster.step(
            follower,
            .raft(
                Envelope(from: leader, to: follower, term: status.term, message: .append(append))
            )
        )
        cluster.settle()
        #expect(cluster.nodes[follower]?.halted == .unreadableEntry(strange.index, "kind 77"))
    }
}
