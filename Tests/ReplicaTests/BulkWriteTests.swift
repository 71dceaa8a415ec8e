import Ledger
import Raft
import Testing

@testable import Replica

/// The write scheduler as it behaves inside a cluster of replicas.
@Suite struct BulkWriteTests {
    private func batch(_ token: UInt64, count: Int, in cluster: TestCluster) -> ReplicaInput {
        let commands = (0..<count).map { number in
            var entry: [UInt8] = []
            let id = RequestID(unchecked: "batch-\(token)-\(number)")
            LedgerEntry.encode(
                Request(id: id, actor: Actor(unchecked: "import"), command: .item("i-\(number)")),
                into: &entry
            )
            return entry
        }
        let deadline = cluster.now.advanced(byNanoseconds: 600_000_000_000)
        return .submit(Write(SubmitToken(rawValue: token), commands: commands, deadline: deadline))
    }

    @Test(arguments: [true, false])
    func `a sale at the leader waits behind at most one window of a bulk import`(
        importsAtLeader: Bool
    ) throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        cluster.step(
            importsAtLeader ? leader : cluster.followers[0],
            batch(1_000, count: 2_000, in: cluster)
        )
        let sale = cluster.submit(.item("tea"), id: "sale", at: leader)
        cluster.run(ticks: 100)
        let position = try unwrap(cluster.verdicts[sale]?.answer).position
        #expect(position < Position(200))
        let imported = cluster.allVerdicts.filter { $0.token.rawValue == 1_000 }
        #expect(imported.map(\.offset) == Array(0..<2_000))
        #expect(imported.allSatisfy { $0.result.answer != nil })
    }

    @Test func `without a leader all waiting batches are refused after one timeout`() throws {
        var cluster = try TestCluster(3) { $0.writes.windowBytesMax = 4 << 10 }
        cluster.cut = Set(cluster.ids)
        for token: UInt64 in 1_000..<1_005 {
            cluster.step("n1", batch(token, count: 500, in: cluster))
        }
        cluster.run(ticks: 210)
        #expect(cluster.allVerdicts.map(\.result) == Array(repeating: .noLeader, count: 2_500))
        #expect(cluster.nodes["n1"]?.waitingWriteBytes == 0)
    }
}
