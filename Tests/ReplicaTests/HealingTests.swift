import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

@Suite struct `A replica whose state is damaged` {
    private func stocked() throws -> (TestCluster, leader: NodeID) {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        for (place, command) in [Command.item("tea"), .place("s1")].enumerated() {
            _ = cluster.execute(command, id: "s\(place)", at: leader)
        }
        cluster.run(ticks: 20)
        return (cluster, leader)
    }

    private func damage(_ id: NodeID, _ cluster: inout TestCluster) {
        cluster.step(id, .stateDamaged("page 7"))
        cluster.nodes[id]?.machine.state = InMemoryLedgerState()
    }

    @Test(arguments: [[0], [1], [0, 1], [1, 2]])
    func `rule 28: damaged databases are repaired by snapshot as long as one node is intact`(
        places: [Int]
    ) throws {
        var (cluster, leader) = try stocked()
        let damaged = places.map { ([leader] + cluster.followers)[$0] }
        for id in damaged { damage(id, &cluster) }
        cluster.run(ticks: 600)
        #expect(cluster.installs.sorted() == damaged.sorted())
        #expect(
            cluster.execute(.receive(5, "tea", at: "s1"), id: "r", at: damaged[0])?.answer != nil
        )
        cluster.run(ticks: 20)
        let digests = cluster.nodes.values.map { $0.machine.state.digest() }
        #expect(digests.allSatisfy { $0 == digests[0] })
    }

    @Test
    func `rule 28: a node with a damaged database counts for the quorum, but applies nothing`()
        throws
    {
        var (cluster, leader) = try stocked()
        let damaged = cluster.followers[0]
        cluster.cut = [cluster.followers[1]]
        cluster.lostChunks = Set(0...1_000)
        let applied = cluster.nodes[damaged]?.appliedIndex
        damage(damaged, &cluster)
        #expect(cluster.execute(.receive(5, "tea", at: "s1"), id: "r", at: leader)?.answer != nil)
        cluster.run(ticks: 20)
        #expect(cluster.nodes[damaged]?.appliedIndex == applied)
    }

    @Test func `rule 28: a single-node cluster halts when its database is damaged`() throws {
        var cluster = try TestCluster(1)
        let only = try cluster.electLeader()
        cluster.nodes[only]?.step(.stateDamaged("page 7"), now: NodeInstant(nanoseconds: 0))
        #expect(cluster.nodes[only]?.halted == .damage("page 7"))
    }
}
