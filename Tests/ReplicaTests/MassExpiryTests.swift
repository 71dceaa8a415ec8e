import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

/// The leader's tick entries expire a burst of holds while requests keep arriving.
@Suite struct `Many holds that expire together` {
    private static let holds = 1_500

    /// Returns a cluster with many holds that are about to expire, where a round trip takes `roundTrip` ticks.
    private func cluster(paced: Bool, roundTrip: UInt64) throws -> (TestCluster, NodeID) {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        for peer in cluster.followers {
            cluster.step(leader, .peerConnected(peer, version: PeerMessage.versions.upperBound))
        }
        let level: FeatureVersion = paced ? .pacedExpiry : .keptLines
        _ = cluster.administer(.change(.raise(level: level.rawValue), expecting: nil), at: leader)
        let stock: [Command] = [.item("tea"), .place("s1"), .receive(10_000, "tea", at: "s1")]
        let holds = (0..<Self.holds).map { Command.reserve("r\($0)", 1, "tea", at: "s1", ttl: 200) }
        for (number, command) in (stock + holds).enumerated() {
            _ = cluster.submit(command, id: "first-\(number)", at: leader)
        }
        cluster.run(ticks: 10)
        for peer in cluster.followers { cluster.delays[peer] = roundTrip * TestCluster.tick }
        return (cluster, leader)
    }

    /// Submits a request on every clock tick until no hold is left, and returns the number of ticks with holds overdue.
    private func drain(_ cluster: inout TestCluster, _ leader: NodeID) throws -> Int {
        var count = 0
        for number in 0..<200 {
            guard let due = cluster.nodes[leader]?.machine.state.earliestExpiry else {
                return count
            }
            if due.microseconds <= cluster.wall { count += 1 }
            _ = cluster.submit(.receive(1, "tea", at: "s1"), id: "later-\(number)", at: leader)
            cluster.run(ticks: 1)
        }
        throw MissingValue()
    }

    private func portions(_ cluster: TestCluster, _ id: NodeID) -> [Int] {
        let ends = (cluster.nodes[id]?.machine.state.journal ?? []).filter { $0.kind == .expire }
        return Dictionary(grouping: ends, by: \.position).sorted { $0.key < $1.key }
            .map(\.value.count)
    }

    @Test(arguments: [1, 4] as [UInt64])
    func `a burst of holds expires in small batches, just as fast between distant nodes`(
        roundTrip: UInt64
    ) throws {
        var (cluster, leader) = try cluster(paced: true, roundTrip: roundTrip)
        #expect(try drain(&cluster, leader) <= Self.holds / 64 + 2 * Int(roundTrip) + 2)
        cluster.run(ticks: 20)
        let portions = portions(cluster, leader)
        #expect(portions.reduce(0, +) == Self.holds && portions.max() == 64)
        for id in cluster.followers { #expect(self.portions(cluster, id) == portions) }
    }

    @Test func `at an older feature version, holds expire in the large batches of older releases`()
        throws
    {
        var (cluster, leader) = try cluster(paced: false, roundTrip: 1)
        _ = try drain(&cluster, leader)
        #expect(portions(cluster, leader).max() == LedgerLimits.expiriesPerEntryMax)
    }

    @Test func `a leader that always has more to apply still proposes ticks to expire holds`()
        throws
    {
        var (cluster, leader) = try cluster(paced: true, roundTrip: 1)
        for _ in 0..<30 where portions(cluster, leader).isEmpty { cluster.run(ticks: 1) }
        cluster.overworked = [leader]
        for number in 0..<500 {
            _ = cluster.submit(.receive(1, "tea", at: "s1"), id: "later-\(number)", at: leader)
        }
        cluster.run(ticks: 10)
        #expect(cluster.nodes[leader]?.hasMoreToApply == true)
        #expect(cluster.nodes[leader]?.ticksInFlight == 4)
    }

    @Test func `a leader that cannot commit has at most four expiry ticks in flight`() throws {
        var (cluster, leader) = try cluster(paced: true, roundTrip: 1)
        for _ in 0..<30 where portions(cluster, leader).isEmpty { cluster.run(ticks: 1) }
        cluster.busy = Set(cluster.followers)
        cluster.run(ticks: 15)
        #expect(cluster.nodes[leader]?.ticksInFlight == 4)
    }
}
