import GRPCWire
import NodeHTTP
import Testing

@testable import Server

@Suite struct `Connections and the limit of files` {
    private static func node(hasStaff: Bool, visitors: Int = 16_384) -> ConnectionShares {
        var http = HTTPLimits()
        http.connectionsMax = visitors
        return ConnectionShares(http: http, rpc: GRPCLimits(), hasStaff: hasStaff)
    }

    private static let kinds = [
        node(hasStaff: false), node(hasStaff: true), node(hasStaff: true, visitors: 200_000),
        ConnectionShares(),
    ]

    private func limits(_ shares: ConnectionShares) -> [Int] {
        [
            shares.http.heldConnectionsMax, 2 * shares.people.connectionsMax,
            shares.rpc.connectionsMax, shares.rpc.overflowConnectionsMax,
        ]
    }

    @Test(arguments: kinds, [256, 1_024, 4_096, 10_000, 65_536])
    func `all ports serve, and together leave files free`(asked: ConnectionShares, files: Int) {
        var shares = asked
        shares.fit(files: files)
        #expect(files - limits(shares).reduce(0, +) >= min(384, files / 4))
        for (got, wanted) in zip(limits(shares), limits(asked)) {
            #expect(got <= wanted && (got > 0) == (wanted > 0))
        }
    }

    @Test(arguments: kinds)
    func `with the files that it asks for nothing is cut down`(asked: ConnectionShares) {
        var shares = asked
        shares.fit(files: asked.filesWanted)
        #expect(limits(shares) == limits(asked))
    }
}
