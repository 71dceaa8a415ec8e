import Ledger
import NodeInterface
import Raft
import Replica
import TestSupport
import Testing

@testable import Node

extension Command {
    static func weighedItem(_ sku: String) -> Command {
        var edit = UpsertItem(sku: SKU(unchecked: sku), title: sku)
        edit.measure = Measure(unit: "kg", decimals: 3)
        return edit.command
    }
}

@Suite(.serialized) struct `Measured items at a node` {
    private let ham = SKU(unchecked: "ham")
    private let kilos = Measure(unit: "kg", decimals: 3)

    @Test func `every node knows the measures, also after a restart, and adds them to shortages`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            for command in [Command.place("s1"), .weighedItem("ham")] {
                try await cluster.commit(command, at: leader)
            }
            for id in cluster.ids {
                await cluster.stop(id)
                try await cluster.start(id)
                try await cluster.catchUp(id)
                #expect(try await cluster.node(id).measures.snapshot == Measures([ham: kilos]))
                let hold = Command.reserve("at-\(id)", 500, "ham")
                var shortage = Shortage(
                    sku: ham,
                    location: LocationID(unchecked: "s1"),
                    requested: 500,
                    available: 0
                )
                shortage.measure = kilos
                let answer = try await cluster.commit(hold, at: id)
                #expect(answer.outcome == .refused(.insufficientStock([shortage])))
            }
        }
    }
}
