import Foundation
import Ledger
import Reports
import Testing

/// Each store has five units of tea at 6.50 and five pots at 20.00.
@Suite struct LostSalesTests {
    private let chain: Chain
    private let id = ReservationID(unchecked: "order")

    init() throws { chain = try Chain(units: 5) }

    /// Returns each row as its location, cause, outcome, count, units and cents, which a rebuild must give too.
    private func rows() async throws -> [String] {
        func read() async throws -> [String] {
            try await chain.run { _ in
            } _: {
                try $0.lostSales()
            }.value.map { row in
                let cents = row.figures.money.map { "\($0.amount)" }.joined(separator: "+")
                return
                    "\(row.location?.id.text ?? "any") \(row.cause) \(row.outcome) \(row.figures.count) \(row.figures.units) \(cents)"
            }
        }
        let rows = try await read()
        try chain.restart { try FileManager.default.removeItem(atPath: chain.path) }
        #expect(try await read() == rows)
        return rows
    }

    private func hold(
        _ lines: [StockLine],
        unplaced: [ItemLine] = [],
        mayRequest: Bool = false,
        isRefused: Bool = false
    ) throws {
        let hold = Reserve(
            reservation: isRefused ? ReservationID(unchecked: chain.newID()) : id,
            owner: Owner(kind: .customer, reference: Reference(unchecked: "cart")),
            lines: lines,
            ttl: Milliseconds(60_000),
            unplaced: unplaced,
            placement: .split,
            online: true,
            mayRequest: mayRequest
        )
        try chain.send(hold.command, isRefused: isRefused)
    }

    private func order(
        _ lines: [StockLine],
        mayRequest: Bool = false,
        isDelivery: Bool = false
    ) throws {
        try hold(lines, mayRequest: mayRequest)
        let recipient = Recipient(
            name: "A",
            contact: "a@example.com",
            address: isDelivery ? "Street 1" : ""
        )
        try chain.send(Confirm(reservation: id, recipient: recipient).command)
    }

    private func cancel() throws { try chain.send(Release(reservation: id, force: true).command) }

    /// Allots all of Lisbon's tea to its agent, which has never been connected.
    private func cutOffLisbon() throws {
        try chain.send(
            GrantAllotment(location: .lisbon, epoch: 1, lines: [ItemLine(sku: .tea, quantity: 5)])
                .command
        )
    }

    @Test
    func
        `a refusal counts its missing units at today's price, and an abandoned cart counts nothing`()
        async throws
    {
        try hold([line(.tea, 2)])
        try chain.send(Release(reservation: id).command)
        try hold([line(.tea, 8), line(.pot, 6)], isRefused: true)
        try hold([], unplaced: [ItemLine(sku: .pot, quantity: 17)], isRefused: true)
        #expect(
            try await rows() == ["lisbon soldOut refused 1 4 3950", "any soldOut refused 1 2 4000"]
        )
    }

    @Test func `units at an offline store are lost to the outage, and only the rest is sold out`()
        async throws
    {
        try cutOffLisbon()
        try hold([line(.tea, 7)], isRefused: true)
        #expect(
            try await rows() == [
                "lisbon outage refused 1 5 3250", "lisbon soldOut refused 1 2 1300",
            ]
        )
    }

    @Test func `units that are kept for the store or reserved online are lost to another channel`()
        async throws
    {
        try chain.send(SetStockPolicy(sku: .pot, location: .tokyo, safetyStock: 2).command)
        try hold([line(.pot, 4, at: .tokyo)], isRefused: true)
        try order([line(.tea, 4)])
        try chain.send(Sell(lines: [line(.tea, 3)]).command, isRefused: true)
        // Another cart lost to a customer of its own channel.
        try hold([line(.tea, 2)], isRefused: true)
        #expect(
            try await rows() == [
                "lisbon anotherChannel refused 1 2 1300", "lisbon soldOut refused 1 1 650",
                "tokyo anotherChannel refused 1 1 2000",
            ]
        )
    }

    @Test func `a request that is declined is lost to the outage as a whole`() async throws {
        for store in [LocationID.tokyo, .santiago] { try chain.sell([(.tea, 5, 650)], at: store) }
        try cutOffLisbon()
        try order([line(.tea, 2), line(.pot, 1, at: .tokyo)], mayRequest: true, isDelivery: true)
        try chain.send(DecideOrder(reservation: id).command)
        #expect(try await rows() == ["lisbon outage declined 1 3 3300"])
    }

    @Test func `a request that is served from its backing is moved by the outage`() async throws {
        try cutOffLisbon()
        try order([line(.tea, 2)], mayRequest: true)
        try chain.send(DecideOrder(reservation: id).command)
        #expect(try await rows() == ["lisbon outage moved 1 2 1300"])
    }

    @Test
    func `goods that weren't found move a delivery, and cause refusals until they are counted`()
        async throws
    {
        try order([line(.tea, 3)], isDelivery: true)
        try chain.send(ReportMissing(reservation: id, lines: [line(.tea, 1)]).command)
        try hold([line(.tea, 1)], isRefused: true)
        try chain.send(
            Count(lines: [CountLine(sku: .tea, location: .lisbon, counted: 2, book: 5)]).command
        )
        try hold([line(.tea, 1)], isRefused: true)
        #expect(
            try await rows() == [
                "lisbon missingUnit refused 1 1 650", "lisbon missingUnit moved 1 1 650",
                "lisbon soldOut refused 1 1 650",
            ]
        )
    }

    @Test(arguments: [true, false])
    func
        `a pick-up that wasn't found counts once at its agreed price, also if its cancellation waits`(
            waits: Bool
        ) async throws
    {
        try order([line(.tea, 2), line(.pot, 1)])
        try chain.send(ReportMissing(reservation: id, lines: [line(.tea, 2)]).command)
        try chain.send(UpsertItem(sku: .tea, title: "Tea", price: 999, currency: "EUR").command)
        try chain.send(Release(reservation: id, waitsForStore: waits, force: !waits).command)
        if waits { try chain.send(DecideOrder(reservation: id).command) }
        #expect(try await rows() == ["lisbon missingUnit cancelled 1 3 3300"])
    }

    @Test(arguments: [LostSales.Cause.beyondAllotment, .missingUnit, .anotherChannel, .other])
    func `a cancelled order has the cause that left its level short`(
        cause: LostSales.Cause
    ) async throws {
        try order([line(.tea, 4)])
        switch cause {
        case .beyondAllotment: try chain.sell([(.tea, 3, 650)])
        case .missingUnit:
            try chain.send(
                Count(lines: [CountLine(sku: .tea, location: .lisbon, counted: 2, book: 5)]).command
            )
        case .anotherChannel:
            let price = Money(amount: 700, currency: "EUR")
            let lines = [OrderLine(sku: .tea, location: .lisbon, quantity: 3, price: price)]
            let (source, number) = (Reference(unchecked: "market"), Reference(unchecked: "1"))
            try chain.send(
                BookPaidOrder(source: source, number: number, lines: lines, payment: number).command
            )
        default: try chain.sell([(.tea, 1, 650)])
        }
        try cancel()
        #expect(try await rows() == ["lisbon \(cause) cancelled 1 4 2600"])
    }

    @Test func `a request that no single location can serve is sold out`() async throws {
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "cart"))
        let pots = [ItemLine(sku: .pot, quantity: 6)]
        try chain.send(
            Reserve(
                reservation: id,
                owner: owner,
                lines: [],
                ttl: Milliseconds(60_000),
                unplaced: pots
            ).command,
            isRefused: true
        )
        #expect(try await rows() == ["any soldOut refused 1 6 12000"])
    }

    @Test func `a cart whose units a till has sold loses its hold`() async throws {
        try hold([line(.tea, 4)])
        try chain.sell([(.tea, 3, 650)])
        #expect(try await rows() == ["lisbon beyondAllotment refused 1 4 2600"])
    }

    @Test
    func
        `partial cancellations add up, and a hand-over or goods that travel with their order lose nothing`()
        async throws
    {
        try order([line(.tea, 5)], isDelivery: true)
        for _ in 1...2 {
            try chain.send(Release(reservation: id, lines: [line(.tea, 1)], force: true).command)
        }
        try chain.send(
            MoveOrder(reservation: id, destination: .tokyo, bringsGoods: true, force: true).command
        )
        try chain.send(Fulfill(reservation: id).command)
        #expect(try await rows() == ["lisbon other cancelled 2 2 1300"])
    }
}
