import GRPCWire
import HTTPCommon
import HTTPSupport
import NodeHTTP
import NodeRoutes
import Testing

@testable import Server

@Suite struct `Connections and the open file limit` {
    private static func node(hasStaff: Bool, visitors: Int = 16_384) -> ConnectionBudget {
        var http = HTTPLimits()
        http.listener.connectionsMax = visitors
        return ConnectionBudget(http: http, rpc: GRPCLimits(), hasStaff: hasStaff)
    }

    private static let kinds = [
        node(hasStaff: false), node(hasStaff: true), node(hasStaff: true, visitors: 200_000),
        ConnectionBudget(),
    ]

    private func limits(_ budget: ConnectionBudget) -> [Int] {
        [
            budget.http.listener.heldConnectionsMax, 2 * budget.staffOrTills.connectionsMax,
            budget.rpc.connectionsMax, budget.rpc.overflowConnectionsMax,
        ]
    }

    @Test(arguments: kinds, [256, 1_024, 4_096, 10_000, 65_536])
    func
        `under a low file limit, every port still accepts connections and some descriptors stay free`(
            asked: ConnectionBudget,
            files: Int
        )
    {
        var budget = asked
        budget.fit(files: files)
        #expect(files - limits(budget).reduce(0, +) >= min(384, files / 4))
        for (got, wanted) in zip(limits(budget), limits(asked)) {
            #expect(got <= wanted && (got > 0) == (wanted > 0))
        }
    }

    @Test(arguments: kinds)
    func
        `no connection limit is reduced when the process gets all the file descriptors that it wants`(
            asked: ConnectionBudget
        )
    {
        var budget = asked
        budget.fit(files: asked.filesWanted)
        #expect(limits(budget) == limits(asked))
    }
}
