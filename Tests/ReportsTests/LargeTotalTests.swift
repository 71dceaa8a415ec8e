import Ledger
import NodeInterface
import Reports
import SQLiteSupport
import Testing

/// Tests that reports about the largest accepted quantities and prices are exact or refused.
struct LargeTotalTests {
    private let tooLarge = QueryFailure.malformed(
        field: "location",
        reason: DatabaseError.tooLarge.message
    )
    private let price = Money(amount: LedgerLimits.priceMax, currency: "EUR")

    private func sell(_ units: Quantity, at location: LocationID, in chain: Chain) throws {
        let sale = SaleID(unchecked: chain.newID())
        let sell = Sell(lines: [line(.tea, units, at: location)], sale: sale)
        try chain.report(Fact(command: .sell(sell), prices: [price]), at: location)
    }

    @Test func `sales are exact until their total is too large`() async throws {
        let chain = try Chain()
        try sell(600_000, at: .lisbon, in: chain)
        try sell(600_001, at: .tokyo, in: chain)
        for _ in 0..<2 { try sell(LedgerLimits.quantityMax, at: .santiago, in: chain) }
        #expect(try await chain.total(at: .tokyo)["EUR"].gross == 600_001 * price.amount)
        await #expect(throws: tooLarge) { try await chain.total(at: .santiago) }
        await #expect(throws: tooLarge) {
            try await chain.run {
                $0.locations = [.lisbon, .tokyo]
            } _: {
                try $0.salesByStore()
            }
        }
    }

    @Test func `the stock's value and the costs are exact until they are too large`() async throws {
        let chain = try Chain(units: 600_000)
        let lines = [LocationID.lisbon, .tokyo].map {
            SetOpeningCost.Line(sku: .tea, location: $0, cost: price)
        }
        try chain.send(.setOpeningCost(SetOpeningCost(lines: lines)))
        func value(_ locations: [LocationID]?) async throws -> Int64 {
            try await chain.run {
                $0.locations = locations
            } _: {
                try $0.stockValue(by: .store, at: nil, onlyUncosted: false)
            }.value.total.value
        }
        func costs(_ locations: [LocationID]?) async throws -> CostFigures {
            try await chain.run {
                $0.locations = locations
            } _: {
                try $0.costs(by: .store, onlyShrinkage: false)
            }.value.ranking.total
        }
        #expect(try await value([.lisbon]) == 600_000 * price.amount)
        #expect(try await costs([.lisbon]).opening == 600_000 * price.amount)
        await #expect(throws: tooLarge) { try await value(nil) }
        await #expect(throws: tooLarge) { try await costs(nil) }

        // Each round sells and finds the whole stock, so the day's flows pass 64 bits while the value stays the same.
        for _ in 0..<20 {
            try sell(600_000, at: .lisbon, in: chain)
            let found = CountLine(sku: .tea, location: .lisbon, counted: 600_000, book: 0)
            try chain.send(.count(Count(lines: [found])))
        }
        #expect(try await value([.lisbon]) == 600_000 * price.amount)
        await #expect(throws: tooLarge) { try await costs([.lisbon]) }
    }

    @Test func `idle stock is refused if its units are too many`() async throws {
        let chain = try Chain(units: 0)
        let skus = (0..<334).map { SKU(unchecked: "item-\($0)") }
        for sku in skus { try chain.send(.upsertItem(UpsertItem(sku: sku, title: "Thing"))) }
        for place in [LocationID.lisbon, .tokyo, .santiago] {
            let lines = skus.map {
                CountLine(sku: $0, location: place, counted: LedgerLimits.bucketMax, book: 0)
            }
            try chain.send(.count(Count(lines: lines)))
        }
        chain.now = chain.now.advanced(by: .days(100))
        let idle = try await chain.run {
            $0.locations = [.tokyo]
        } _: {
            try $0.idleStock()
        }
        #expect(idle.value.count == skus.count)
        await #expect(throws: tooLarge) {
            try await chain.run { _ in
            } _: {
                try $0.idleStock()
            }
        }
    }
}
