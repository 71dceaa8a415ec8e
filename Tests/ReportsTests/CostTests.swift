import Ledger
import LedgerDatabase
import LedgerVerify
import Reports
import TestSupport
import Testing

extension Chain {
    fileprivate func buy(_ line: StockLine, for cents: Int64) throws {
        try send(.receive(Receive(lines: [line], costs: [Money(amount: cents, currency: "EUR")])))
    }

    /// Returns each level's stock under names such as `tea@lisbon`.
    fileprivate func worth(at moment: ValueMoment? = nil) async throws -> [String: StockWorth] {
        let report = try await run { _ in
        } _: {
            try $0.stockValue(by: .level, at: moment, onlyUncosted: false)
        }
        let rows = try await service.rows(report.value.rows[...])
        return Dictionary(
            uniqueKeysWithValues: rows.map {
                ("\($0.sku?.text ?? "")@\($0.location?.text ?? "")", $0.figures)
            }
        )
    }

    fileprivate func costs(
        _ edit: (inout ReportQuery) -> Void = { _ in }
    ) async throws -> PeriodCosts {
        try await run(edit) { try $0.costs(by: .store, onlyShrinkage: false) }.value
    }

    fileprivate func pass(days: UInt32) { now = now.advanced(by: .days(days)) }
}

/// The reports about the stock's value, margin and shrinkage.
@Suite struct CostTests {
    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `the value as of any past moment is the one that was reported then`(
        seed: UInt64
    ) async throws {
        let chain = try Chain(units: 5)
        var random = SplitMix(seed: seed)
        let stores = [LocationID.lisbon, .tokyo, .santiago]
        var past: [(time: LogTime, position: Position, worth: [String: StockWorth])] = []
        for step in 0..<45 {
            chain.now = chain.now.advanced(
                by: Milliseconds(.random(in: 10...30_000_000, using: &random))
            )
            let (from, to) = (stores[step % 3], stores[(step + 1) % 3])
            let goods = line(
                step.isMultiple(of: 2) ? .tea : .pot,
                .random(in: 1...6, using: &random),
                at: from
            )
            switch Int.random(in: 0..<4, using: &random) {
            case 0 where step > 10: try chain.buy(goods, for: .random(in: 1...999, using: &random))
            case 0, 1: try chain.send(.receive(Receive(lines: [goods])))
            case 2: try chain.sell([(goods.sku, goods.quantity, 100)], at: from)
            default:
                let id = TransferID(unchecked: chain.newID())
                let lines = [ItemLine(sku: goods.sku, quantity: 1)]
                try chain.send(
                    .createTransfer(CreateTransfer(transfer: id, from: from, to: to, lines: lines))
                )
                try chain.send(.shipTransfer(ShipTransfer(transfer: id)), isRefused: nil)
            }
            let position = try await chain.run { _ in
            } _: { _ in
            }.progress.position
            past.append(
                (chain.now.advanced(by: Milliseconds(1)), position, try await chain.worth())
            )
        }
        try #require(past.last?.worth.values.contains { $0.value > 0 } == true)
        for (time, position, worth) in past {
            #expect(try await chain.worth(at: .position(position)) == worth)
            #expect(try await chain.worth(at: .time(time)) == worth)
        }
        // Tokyo is nine hours ahead of UTC all year.
        for day in day("2026-03-02")...day("2026-03-08") {
            let midnight = LogTime(seconds: (day + 1) * Day.seconds - 9 * 3_600)
            let expected = past.last { $0.time < midnight }?.worth.filter {
                $0.key.hasSuffix("tokyo")
            }
            let found = try await chain.worth(at: .endOf(CalendarDate(days: UInt32(day))))
            #expect(found.filter { $0.key.hasSuffix("tokyo") } == expected)
        }
    }

    @Test func `the margin covers only units that have both a cost and a price`() async throws {
        let chain = try Chain(units: 2)
        try chain.buy(line(.tea, 10), for: 4_000)
        let sale = try chain.sell([(.tea, 5, 650)], discount: 250)
        try chain.send(.sell(Sell(lines: [line(.tea, 1)])))
        try chain.sell([(.tea, 1, 900)], currency: "USD")
        var total = try await chain.costs().ranking.total
        #expect(
            [total.revenue, total.uncostedRevenue, total.costOfSales, total.unpricedCost] == [
                1_800, 1_200, 2_000, 800,
            ]
        )
        #expect(total.margin == 600)
        try chain.send(
            .returnGoods(
                ReturnGoods(
                    origin: .sale(sale),
                    lines: [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 5)]
                )
            )
        )
        total = try await chain.costs().ranking.total
        #expect([total.revenue, total.uncostedRevenue, total.margin] == [0, 0, 0])
    }

    @Test(arguments: [false, true])
    func `a first cost brings the goods that were sold without one into purchases and margin`(
        hasOtherCosts: Bool
    ) async throws {
        let chain = try Chain(units: 0)
        if hasOtherCosts { try chain.buy(line(.cup, 1), for: 0) }
        try chain.send(.receive(Receive(lines: [line(.tea, 10)])))
        let entry = chain.state.header.journalSequence
        try chain.sell([(.tea, 3, 650)], discount: 50)
        try chain.send(.sell(Sell(lines: [line(.tea, 1)])))
        #expect(
            try await chain.costs().ranking.total.uncostedRevenue == (hasOtherCosts ? 1_900 : 0)
        )
        for cost in [20, 30] as [Int64] {
            let lines = [PurchaseLine(sku: .tea, quantity: 1, cost: cost)]
            try chain.send(
                .correctCost(
                    CorrectCost(entry: entry, location: .lisbon, lines: lines, currency: "EUR")
                )
            )
            let report = try await chain.costs()
            let total = report.ranking.total
            #expect(
                [total.purchases, total.costOfSales, report.valueAfter]
                    == [10, 4, 6].map { $0 * cost }
            )
            #expect(
                [total.revenue, total.uncostedRevenue, total.unpricedCost] == [1_900, 0, cost]
            )
            #expect(total.margin == 1_900 - 3 * cost)
        }
    }

    @Test(arguments: [true, false])
    func `goodwill follows its sale into the margin`(hasOtherCosts: Bool) async throws {
        let chain = try Chain(units: 0)
        if hasOtherCosts { try chain.buy(line(.cup, 1), for: 0) }
        try chain.send(.receive(Receive(lines: [line(.tea, 10)])))
        let entry = chain.state.header.journalSequence
        let price = Money(amount: 1_000, currency: "EUR")
        let order = BookPaidOrder(
            source: Reference(unchecked: "shop"),
            number: Reference(unchecked: "7"),
            lines: [OrderLine(sku: .tea, location: .lisbon, quantity: 2, price: price)],
            payment: Reference(unchecked: "pi")
        )
        try chain.send(order.command)
        try chain.send(.fulfill(Fulfill(reservation: order.reservation)))
        let goodwill = RefundOrder(
            reservation: order.reservation,
            refundID: Reference(unchecked: "re"),
            amount: Money(amount: 500, currency: "EUR")
        )
        try chain.send(goodwill.command)
        let lines = [PurchaseLine(sku: .tea, quantity: 1, cost: 300)]
        try chain.send(
            .correctCost(
                CorrectCost(entry: entry, location: .lisbon, lines: lines, currency: "EUR")
            )
        )
        let total = try await chain.costs().ranking.total
        #expect([total.revenue, total.uncostedRevenue, total.margin] == [1_500, 0, 900])
    }

    @Test func `a delivery's cost takes the place of its units' opening cost`() async throws {
        let chain = try Chain(units: 0)
        try chain.send(.receive(Receive(lines: [line(.tea, 10)])))
        let entry = chain.state.header.journalSequence
        let cost = Money(amount: 5, currency: "EUR")
        try chain.send(
            .setOpeningCost(
                SetOpeningCost(lines: [.init(sku: .tea, location: .lisbon, cost: cost)])
            )
        )
        let lines = [PurchaseLine(sku: .tea, quantity: 10, cost: 200)]
        try chain.send(
            .correctCost(
                CorrectCost(entry: entry, location: .lisbon, lines: lines, currency: "EUR")
            )
        )
        let report = try await chain.costs()
        let total = report.ranking.total
        #expect([total.opening, total.purchases, report.valueAfter] == [0, 200, 200])
    }

    @Test func `a late sale counts on the day of its booking, so a closed period never changes`()
        async throws
    {
        let chain = try Chain(units: 0)
        try chain.buy(line(.tea, 10), for: 1_000)
        let sold = chain.now
        chain.pass(days: 2)
        try chain.sell([(.tea, 3, 650)], claimed: sold)
        let closed = try await chain.costs { $0.to = day("2026-03-02") }
        #expect(
            [closed.valueBefore, closed.ranking.total.costOfSales, closed.valueAfter] == [
                0, 0, 1_000,
            ]
        )
        let today = try await chain.costs { $0.days = 1 }
        #expect(
            [today.valueBefore, today.ranking.total.costOfSales, today.valueAfter] == [
                1_000, 300, 700,
            ]
        )
    }

    @Test func `a refused moment doesn't cost the file its sums of dropped history`() async throws {
        let chain = try Chain(units: 0, volumeDays: 1)
        try chain.send(.setRetention(SetRetention(days: 8)))
        for _ in 1...14 {
            try chain.buy(line(.tea, 1), for: 100)
            chain.pass(days: 1)
        }
        _ = try await chain.worth()
        try chain.archive(isDropping: true)
        await #expect(throws: (any Error).self) {
            try await chain.worth(at: .time(time("2026-03-02T13:00:00Z")))
        }
        #expect(try await chain.costs().ranking.total.purchases == 1_400)
    }

    @Test func `values survive dropped history, pass verification, and older moments are refused`()
        async throws
    {
        let chain = try Chain(units: 0, volumeDays: 1)
        try chain.send(.setRetention(SetRetention(days: 8)))
        try chain.buy(line(.tea, 10), for: 1_000)
        try chain.buy(line(.pot, 4), for: 800)
        for _ in 1...12 {
            chain.pass(days: 1)
            try chain.sell([(.cup, 1, 333)])
        }
        try chain.sell([(.tea, 3, 650)])
        try chain.archive(isDropping: true)
        #expect(try chain.file.openReader().verify().violations == [])
        let worth = try await chain.worth()
        #expect([worth["tea@lisbon"]?.value, worth["pot@lisbon"]?.value] == [700, 800])
        let earlier = try await chain.worth(
            at: .endOf(CalendarDate(days: UInt32(day("2026-03-11"))))
        )
        #expect(earlier["tea@lisbon"]?.value == 1_000)
        for moment in [
            ValueMoment.time(time("2026-03-01T13:00:00Z")),
            .endOf(CalendarDate(days: UInt32(day("2026-03-01")))),
        ] {
            await #expect(throws: (any Error).self) { try await chain.worth(at: moment) }
        }
    }
}
