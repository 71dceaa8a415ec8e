import Ledger
import NIOCore
import NodeInterface
import Raft
import Testing

@testable import Node

/// Tests that a node passes a caller's opt-in to measured items on to the ledger.
@Suite struct MeasuredOptInTests {
    @Test
    func `the opt-in counts at once after the first measured item has raised the feature version`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let leader = try await cluster.leader()
            let (sku, deli) = (SKU(unchecked: "cheese"), LocationID(unchecked: "deli"))
            var cheese = UpsertItem(sku: sku, title: "Cheese")
            cheese.unit = "kg"
            cheese.decimals = 3
            let commands: [Command] = [
                .upsertLocation(UpsertLocation(id: deli, name: "Deli")),
                .upsertItem(cheese),
                .receive(Receive(lines: [StockLine(sku: sku, location: deli, quantity: 1_250)])),
            ]
            let node = try await cluster.node(leader)
            for (index, command) in commands.enumerated() {
                var request = Request("deli-\(index)", command)
                request.handlesMeasured = true
                let result = await node.submit(request, .now() + .seconds(30))
                guard case .answered(let answer) = result else {
                    Issue.record("\(result)")
                    return
                }
                #expect(!answer.outcome.isRefusal, "\(answer.outcome)")
            }
        }
    }
}
