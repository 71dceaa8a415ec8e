import Ledger
import Reports
import Testing

/// The reports about idle stock, stockouts and refused demand.
@Suite struct StockTests {
    private func stockouts(_ chain: Chain, from: String, to: String) async throws -> [String] {
        let report = try await chain.run {
            ($0.from, $0.to) = (day(from), day(to))
        } _: {
            try $0.stockouts()
        }
        return try await chain.named(report.value).map { name, out in
            "\(name) \(out.seconds / 3_600)h ×\(out.times)\(out.isStillOut ? " still" : "")"
        }
    }

    @Test func `stock is idle from its last sale, or from its arrival on an empty shelf`()
        async throws
    {
        let chain = try Chain(units: 0)
        try chain.send(
            .receive(
                Receive(lines: [
                    line(.tea, 5), line(.pot, 9), line(.cup, 1), line(.tea, 4, at: .tokyo),
                ])
            )
        )
        try chain.sell([(.cup, 1, 333)])
        chain.now = time("2026-03-11T12:00:00Z")
        try chain.sell([(.tea, 1, 650)])
        try chain.send(.fulfill(Fulfill(reservation: chain.order([line(.tea, 1, at: .tokyo)]))))
        chain.now = time("2026-04-05T12:00:00Z")
        // Neither a loss nor a delivery to a stocked shelf is a sign of demand.
        try chain.send(
            .adjust(Adjust(lines: [line(.pot, -1)], reason: Reference(unchecked: "LOSS")))
        )
        try chain.send(.receive(Receive(lines: [line(.pot, 2), line(.cup, 50)])))
        func idle(_ days: Int64) async throws -> [String] {
            let report = try await chain.run {
                $0.days = days
            } _: {
                try $0.idleStock()
            }
            return try await chain.named(report.value).map {
                "\($0) \($1.onHand) \($1.days)d \($1.lastSale != nil)"
            }
        }
        #expect(try await idle(30) == ["pot@lisbon 10 35d false"])
        #expect(
            try await idle(25) == [
                "pot@lisbon 10 35d false", "tea@lisbon 4 25d true", "tea@tokyo 3 25d true",
            ]
        )
    }

    @Test func `a stockout is cut to the period, whose days may have 23 or 25 hours`() async throws
    {
        let chain = try Chain(units: 2)
        try chain.sell([(.tea, 2, 650)])
        try chain.sell([(.tea, 2, 650)], at: .santiago)
        chain.now = time("2026-12-01T12:00:00Z")
        for (day, lisbon, santiago) in [
            ("03-29", 23, 24), ("10-25", 25, 24), ("04-04", 24, 25), ("09-06", 24, 23),
        ] {
            let found = try await stockouts(chain, from: "2026-\(day)", to: "2026-\(day)")
            #expect(
                found.sorted() == [
                    "tea@lisbon \(lisbon)h ×1 still", "tea@santiago \(santiago)h ×1 still",
                ]
            )
        }
        #expect(try await stockouts(chain, from: "2026-02-01", to: "2026-02-28") == [])
    }

    @Test func `units that are reserved or damaged can't be sold, but allotted units can`()
        async throws
    {
        let chain = try Chain(units: 2)
        let order = try chain.order([line(.tea, 2)])
        let grant = GrantAllotment(
            location: .lisbon,
            epoch: 1,
            lines: [ItemLine(sku: .cup, quantity: 2)]
        )
        try chain.send(.grantAllotment(grant))
        chain.now = time("2026-03-02T12:00:00Z")
        try chain.send(.release(Release(reservation: order, force: true)))
        try chain.send(
            .markUnavailable(
                MarkUnavailable(lines: [line(.pot, 2)], reason: Reference(unchecked: "BROKEN"))
            )
        )
        chain.now = time("2026-03-03T12:00:00Z")
        try chain.sell([(.tea, 2, 650)])
        chain.now = time("2026-03-03T18:00:00Z")
        try chain.send(.receive(Receive(lines: [line(.tea, 1)])))
        chain.now = time("2026-03-04T12:00:00Z")
        let found = try await stockouts(chain, from: "2026-03-01", to: "2026-03-31")
        #expect(found == ["pot@lisbon 48h ×1 still", "tea@lisbon 30h ×2"])
    }

    @Test func `a late sale starts a stockout when it was made, but not before a later delivery`()
        async throws
    {
        let chain = try Chain(units: 2)
        chain.now = time("2026-03-04T12:00:00Z")
        try chain.send(.receive(Receive(lines: [line(.pot, 1)])))
        chain.now = time("2026-03-05T12:00:00Z")
        try chain.sell([(.tea, 2, 650), (.pot, 3, 2_000)], claimed: time("2026-03-02T12:00:00Z"))
        let found = try await stockouts(chain, from: "2026-03-01", to: "2026-03-05")
        #expect(found == ["tea@lisbon 72h ×1 still", "pot@lisbon 24h ×1 still"])
    }

    @Test func `an archived item is not out of stock`() async throws {
        let chain = try Chain(units: 0)
        try chain.send(.receive(Receive(lines: [line(.tea, 1)])))
        try chain.sell([(.tea, 1, 650)])
        chain.now = time("2026-03-02T12:00:00Z")
        #expect(try await stockouts(chain, from: "2026-03-01", to: "2026-03-02").count == 1)
        try chain.send(.upsertItem(UpsertItem(sku: .tea, title: "Tea", state: .archived)))
        #expect(try await stockouts(chain, from: "2026-03-01", to: "2026-03-02") == [])
    }

    @Test func `refused demand is the units that sales and holds lacked`() async throws {
        let chain = try Chain(units: 2)
        try chain.send(
            .sell(Sell(lines: [line(.tea, 5), line(.pot, 3), line(.cup, 1)])),
            isRefused: true
        )
        try chain.send(.batch(Batch(commands: [chain.reserve([line(.tea, 4)])])), isRefused: true)
        chain.now = time("2026-03-02T12:00:00Z")
        guard case .reserve(var anywhere) = chain.reserve([]) else { return }
        anywhere.unplaced = [ItemLine(sku: .cup, quantity: 10)]
        try chain.send(.reserve(anywhere), isRefused: true)
        // A transfer that can't be shipped is not a customer's demand.
        let (id, lines) = (TransferID(unchecked: "t"), [ItemLine(sku: .tea, quantity: 50)])
        try chain.send(
            .createTransfer(CreateTransfer(transfer: id, from: .lisbon, to: .tokyo, lines: lines))
        )
        try chain.send(.shipTransfer(ShipTransfer(transfer: id)), isRefused: true)
        func demand(
            _ edit: (inout ReportQuery) -> Void
        ) async throws -> (days: [String], rows: [String]) {
            let report = try await chain.run {
                $0.days = 2
                edit(&$0)
            } _: {
                try $0.refusedDemand()
            }
            return (
                report.value.days.map { "\($0.requests)/\($0.missingUnits)" },
                try await chain.named(report.value.rows).map {
                    "\($0) \($1.requests)/\($1.missingUnits)"
                }
            )
        }
        #expect(
            try await demand { _ in } == (
                ["2/6", "1/4"], ["tea@lisbon 2/5", "cup 1/4", "pot@lisbon 1/1"]
            )
        )
        #expect(try await demand { $0.sku = .pot } == (["1/1", "0/0"], ["pot@lisbon 1/1"]))
        #expect(try await demand { $0.locations = [.tokyo] } == (["0/0", "0/0"], []))
    }
}
