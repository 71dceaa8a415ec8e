import Reordering
import Testing

@Suite struct ForecastTests {
    private func history(
        _ days: [Int64],
        age: Int64? = nil,
        daysOut: Double = 0,
        salesPerDay: Int64 = 7
    ) -> SalesHistory {
        var history = SalesHistory(age: age ?? Int64(days.count))
        history.daysOut = daysOut
        for units in days { history.add(day: units, sales: salesPerDay) }
        return history
    }

    @Test func `steady sales need the lead time and one day, and no safety stock`() throws {
        let forecast = try #require(history(Array(repeating: 3, count: 56)).forecast)
        #expect(forecast.bounds(leadDays: 4, .standard) == StockBounds(minimum: 15, maximum: 57))
    }

    @Test(arguments: [(50, 18), (95, 28), (99, 33)])
    func `uneven sales add safety stock by the service level`(level: Int, minimum: Int64) throws {
        // The mean is 2 and the standard deviation 2.02, so nine days have a mean of 18 and a deviation just over 6.
        let forecast = try #require(history((0..<56).map { $0 % 2 * 4 }).forecast)
        let goal = try #require(ReorderGoal(serviceLevel: level, coverDays: 7))
        #expect(
            forecast.bounds(leadDays: 8, goal)
                == StockBounds(minimum: minimum, maximum: minimum + 14)
        )
    }

    @Test func `days without stock are not days without demand`() {
        let sales = [Int64](repeating: 5, count: 14)
        #expect(history(sales, age: 56, daysOut: 42).forecast == history(sales).forecast)
        #expect(history(sales, age: 56).forecast?.dailyDemand == 1.25)
    }

    @Test func `a delivery that sells out at once counts as one day`() {
        #expect(history([10], age: 56, daysOut: 55.99).forecast?.dailyDemand == 10)
    }

    @Test(arguments: [(7, 6.99), (9, 8.99), (56, 55.99), (7, 0)] as [(Int64, Double)])
    func `one sale suggests a few units, however quickly it came`(age: Int64, daysOut: Double) {
        let forecast = history([1], age: age, daysOut: daysOut, salesPerDay: 1).forecast
        #expect(forecast?.bounds(leadDays: 7, .standard) == StockBounds(minimum: 2, maximum: 3))
    }

    @Test func `the same units say more with each sale, up to the rate on the days with stock`() {
        let rates = (1...6).compactMap {
            history([40], age: 9, daysOut: 7, salesPerDay: $0).forecast?.dailyDemand
        }
        #expect(zip(rates, rates.dropFirst()).prefix(4).allSatisfy { $0 < $1 })
        #expect(rates[0] > 40.0 / 56 && rates.suffix(2) == [20, 20])
    }

    @Test func `a whole window with stock is believed, however few its sales`() {
        #expect(history([28], age: 56, salesPerDay: 1).forecast?.dailyDemand == 0.5)
    }

    @Test func `a level has no forecast in its first week`() {
        #expect(history([9, 9], age: 6).forecast == nil)
        #expect(history([9, 9], age: 7).forecast != nil)
    }

    @Test func `no sales mean no demand only after a whole window with stock`() {
        #expect(history([], age: 55).forecast == nil)
        #expect(history([], age: 56, daysOut: 1).forecast == nil)
        #expect(
            history([], age: 56).forecast?.bounds(leadDays: 7, .standard)
                == StockBounds(minimum: 0, maximum: 0)
        )
    }

    @Test func `a measured item's bounds are whole units`() {
        let forecast = history(Array(repeating: 350, count: 56)).forecast
        #expect(
            forecast?.bounds(leadDays: 7, .standard, unit: 1_000)
                == StockBounds(minimum: 3_000, maximum: 8_000)
        )
    }

    @Test func `the largest sales give bounds that a command accepts`() {
        let bounds = history([.max, .max], age: 7).forecast?.bounds(leadDays: 365, .standard)
        #expect(bounds == StockBounds(minimum: 1_000_000_000, maximum: 1_000_000_000))
    }

    @Test func `a goal outside the choices is refused`() {
        #expect(ReorderGoal(serviceLevel: 100, coverDays: 14) == nil)
        #expect(ReorderGoal(serviceLevel: 95, coverDays: 0) == nil)
    }
}
