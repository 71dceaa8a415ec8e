import Backtest
import Reordering
import Testing

@Suite struct BacktestTests {
    /// Returns a backtest of one item, worth 2, with one order at noon of each day.
    private func backtest(_ days: [Int64]) -> Backtest {
        let lines = days.enumerated().map {
            Backtest.Line(time: Int64($0) * 86_400 + 43_200, quantity: $1)
        }
        return Backtest([Backtest.Item(price: 2, lines: lines)])
    }

    @Test func `demand at an empty shelf is lost until the delivery`() {
        // The shelf starts with 4 and ends its days with 3, 2, 1, 0. The order of the third day arrives on the tenth.
        let result = backtest(Array(repeating: 1, count: 38)).run(.uniform(minimum: 2))
        #expect((result.unitsWanted, result.unitsSold, result.orders) == (10, 5, 2))
        #expect(abs(result.averageStockValue - 2 * (3 + 2 + 1 + 1) / 10.0) < 1e-9)
    }

    @Test func `suggestions serve all of a steady demand`() {
        let result = backtest(Array(repeating: 5, count: 200)).run(.suggested(.standard))
        #expect((result.unitsWanted, result.unitsSold) == (860, 860))
    }

    @Test(arguments: [Backtest.Policy.suggested(.standard), .setOnce(days: 14)])
    func `no policy sees a day's demand before it decides`(policy: Backtest.Policy) {
        let steady = [Int64](repeating: 5, count: 100)
        let (rush, flood) = (backtest(steady + [1_000]), backtest(steady + [1_000_000]))
        var expected = rush.run(policy)
        #expect(expected.unitsSold < expected.unitsWanted)
        expected.unitsWanted += 999_000
        #expect(flood.run(policy) == expected)
    }

    @Test func `suggestions follow a rise in demand, and bounds that were set once don't`() {
        let rising = backtest(Array(repeating: 2, count: 60) + Array(repeating: 20, count: 300))
        #expect(rising.run(.suggested(.standard)).fillRate > 0.85)
        #expect(rising.run(.setOnce(days: 8)).fillRate < 0.3)
    }
}
