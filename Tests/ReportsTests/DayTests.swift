import Ledger
import NodeInterface
import Reports
import Testing

/// The day on which a sale counts, and whether that day is complete.
@Suite struct DayTests {
    // Lisbon's summer time is from 29 March to 25 October. Santiago repeats the hour before midnight on 4 April, and
    // skips the one after it on 6 September.
    @Test(arguments: [
        (LocationID.tokyo, "2026-03-10T14:59:59Z", "2026-03-10"),
        (.tokyo, "2026-03-10T15:00:00Z", "2026-03-11"),
        (.lisbon, "2026-03-28T23:59:59Z", "2026-03-28"),
        (.lisbon, "2026-03-29T22:59:59Z", "2026-03-29"),
        (.lisbon, "2026-03-29T23:00:00Z", "2026-03-30"),
        (.lisbon, "2026-10-24T23:00:00Z", "2026-10-25"),
        (.lisbon, "2026-10-25T23:59:59Z", "2026-10-25"),
        (.santiago, "2026-04-05T03:30:00Z", "2026-04-04"),
        (.santiago, "2026-04-05T04:00:00Z", "2026-04-05"),
        (.santiago, "2026-09-06T03:59:59Z", "2026-09-05"),
        (.santiago, "2026-09-06T04:00:00Z", "2026-09-06"),
    ])
    func `a late sale counts on the day on which its store made it`(
        store: LocationID,
        at: String,
        on: String
    ) async throws {
        let chain = try Chain()
        chain.now = time("2026-12-01T12:00:00Z")
        try chain.sell([(.tea, 1, 650)], at: store, claimed: time(at))
        #expect(Array(try await chain.days().keys) == [day(on)])
    }

    @Test(arguments: ["2031-01-01T00:00:00Z", "1970-01-01T00:10:00Z"])
    func `a sale with an impossible time counts when the ledger got it`(
        claimed: String
    ) async throws {
        let chain = try Chain()
        try chain.sell([(.tea, 1, 650)], claimed: time(claimed))
        #expect(Array(try await chain.days().keys) == [day("2026-03-01")])
    }

    @Test func `today is each store's own day`() async throws {
        let chain = try Chain()
        for store in [LocationID.lisbon, .tokyo, .santiago] {
            try chain.sell([(.tea, 1, 650)], at: store)
        }
        chain.now = time("2026-03-01T16:00:00Z")
        try chain.sell([(.tea, 5, 650)], at: .tokyo)
        let rows = try await chain.run { _ in
        } _: {
            try $0.salesToday()
        }.value
        #expect(rows.map(\.location.id) == [.lisbon, .santiago, .tokyo])
        #expect(rows.map(\.today) == [day("2026-03-01"), day("2026-03-01"), day("2026-03-02")])
        #expect(rows.map(\.figures.units) == [1, 1, 5])
    }

    @Test(arguments: ["", "Europe/Atlantis"])
    func `correcting a store's time zone recounts its past days`(wrong: String) async throws {
        let chain = try Chain()
        let osaka = LocationID(unchecked: "osaka")
        try chain.setZone(wrong, of: osaka)
        try chain.send(.receive(Receive(lines: [line(.tea, 5, at: osaka)])))
        chain.now = time("2026-03-01T20:00:00Z")
        try chain.send(.sell(Sell(lines: [line(.tea, 1, at: osaka)])))
        #expect(Array(try await chain.days().keys) == [day("2026-03-01")])
        try chain.setZone("Asia/Tokyo", of: osaka)
        #expect(try await chain.days().mapValues(\.units) == [day("2026-03-02"): 1])
    }

    @Test func `a store's days are incomplete from the one in which it stopped reporting`()
        async throws
    {
        let chain = try Chain()
        chain.now = time("2026-03-10T12:00:00Z")
        let known: [LocationID: LogTime] = [
            .lisbon: time("2026-03-10T11:59:30Z"), .tokyo: time("2026-03-07T16:00:00Z"),
            .santiago: LogTime(microseconds: 0),
        ]
        func late(through last: String) async throws -> [LateStore] {
            try await chain.run {
                ($0.knownThrough, $0.to) = (known, day(last))
            } _: { _ in
            }.waitingFor
        }
        let stores = try await late(through: "2026-03-08")
        #expect(stores.map(\.location.id) == [.santiago, .tokyo])
        #expect(stores.map(\.knownThrough) == [nil, known[.tokyo]])
        #expect(stores.last?.days == day("2026-03-08")...day("2026-03-10"))
        #expect(try await late(through: "2026-03-07").map(\.location.id) == [.santiago])
    }

    @Test func `a query that names something unknown, or a period that runs backwards, is refused`()
        async throws
    {
        let chain = try Chain()
        let (sku, location) = (SKU(unchecked: "none"), LocationID(unchecked: "nowhere"))
        await #expect(throws: QueryFailure.itemNotFound(sku)) { try await chain.days(of: sku) }
        await #expect(throws: QueryFailure.locationNotFound(location)) {
            try await chain.days(at: location)
        }
        for from in ["2026-03-02", "2001-01-01"] {
            await #expect(throws: QueryFailure.self) {
                try await chain.run {
                    $0.from = day(from)
                } _: { _ in
                }
            }
        }
    }
}
