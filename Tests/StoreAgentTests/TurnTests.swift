import AgentCore
import Ledger
import Testing

@testable import StoreAgent

/// Tests which of the queued inputs go into one commit.
struct TurnTests {
    private static func changes(_ number: UInt64, rows: Int, levels: Int = 0) -> AgentInput {
        var row = FeedRow(position: Position(number), logTime: LogTime(microseconds: 1))
        let view = LevelView(
            sku: TestClusterConnection.tea,
            location: TestClusterConnection.location,
            level: StockLevel()
        )
        row.levels = Array(repeating: view, count: levels)
        return .changes(
            Array(repeating: row, count: rows),
            after: Position(number - 1),
            through: Position(number)
        )
    }

    private static func till(_ ticket: UInt64) -> AgentInput {
        let sale = Command.sell(Sell(lines: []))
        return .till(ticket: ticket, TillRequest(id: RequestID(unchecked: "r"), command: sale))
    }

    @Test func `till requests overtake a long feed, while the cluster's messages keep their order`()
    {
        let feed = [
            Self.changes(1, rows: 500), Self.changes(2, rows: 500),
            Self.changes(3, rows: 5, levels: 200), Self.changes(4, rows: 1),
        ]
        let (answer, loss) = (AgentInput.answered(call: 1, .failed), AgentInput.feedLost(.broken))
        var waiting = [
            feed[0], Self.till(1), feed[1], answer, feed[2], feed[3], loss, Self.till(2),
        ]
        #expect(waiting.takeTurn() == [feed[0], Self.till(1), feed[1], Self.till(2)])
        #expect(waiting.takeTurn() == [answer, feed[2]])
        #expect(waiting.takeTurn() == [feed[3], loss])
        #expect(waiting.isEmpty)
    }
}
