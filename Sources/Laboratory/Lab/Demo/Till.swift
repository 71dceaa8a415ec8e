import Ledger
import LedgerClient

/// A shop's till, which serves random customers through the shop's Session with the cluster.
struct Till: Sendable {
    let shop: LocationID
    let client: EstoqueClient
    let records: DemoRecords
    let scoreboard: Scoreboard
    /// The longest pause between two customers.
    let pauseMax: Duration

    /// The lifetime of a hold that its customer will abandon.
    static let shortHold = Milliseconds(1_500)
    /// The lifetime of all other holds, which is long enough to survive an election.
    private static let longHold = Milliseconds(120_000)
    /// How long the till retries a request before it records the request as unanswered.
    private static let timeout = Duration.seconds(60)

    /// Serves customers until the shop closes, and always finishes the current one.
    func run() async {
        var random = Xoshiro256()
        while !scoreboard.isOver {
            await serve(&random)
            await scoreboard.waitForCustomer(atMost: pauseMax, &random)
        }
    }

    private func serve(_ random: inout Xoshiro256) async {
        let lines = basket(&random)
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<60: await reserve(lines, then: .buy, &random)
        case 60..<72: await reserve(lines, then: .changeMind, &random)
        case 72..<80: await reserve(lines, then: .walkAway, &random)
        case 80..<92: await sell(lines)
        case 92..<97: await reserve(tooMuch(lines), then: .walkAway, &random)
        default: await reserve(unknown(lines), then: .walkAway, &random)
        }
    }

    /// What a customer does with a hold.
    private enum Intent {
        case buy
        case changeMind
        case walkAway
    }

    private func reserve(
        _ lines: [StockLine],
        then intent: Intent,
        _ random: inout Xoshiro256
    ) async {
        let id = ReservationID.mint(using: &random)
        let customer = Int.random(in: 1...9_999, using: &random)
        let reserve = Reserve(
            reservation: id,
            owner: Owner(kind: .customer, reference: Reference(unchecked: "customer-\(customer)")),
            lines: lines,
            ttl: intent == .walkAway ? Self.shortHold : Self.longHold
        )
        guard await submit(.reserve(reserve), counting: .held) else { return }
        switch intent {
        case .buy:
            let order = Reference(unchecked: "order-\(id)")
            let confirm = Confirm(reservation: id, order: order)
            guard await submit(.confirm(confirm), counting: .confirmed) else { return }
            let fulfill = Fulfill(reservation: id, lines: [])
            _ = await submit(.fulfill(fulfill), counting: .fulfilled)
        case .changeMind:
            let release = Release(
                reservation: id,
                lines: [],
                reason: Reference(unchecked: "changed-mind")
            )
            _ = await submit(.release(release), counting: .released)
        case .walkAway:
            records.abandon(id)
            scoreboard.count(.abandoned)
        }
    }

    private func sell(_ lines: [StockLine]) async {
        _ = await submit(.sell(Sell(lines: lines, document: nil)), counting: .sold)
    }

    /// Receives a delivery of every product that is running low.
    func restock() async {
        let lines = DemoCatalogue.products.compactMap { product -> StockLine? in
            let levelKey = DemoLevelKey(sku: product.sku, location: shop)
            guard records.available(levelKey) < DemoCatalogue.low else { return nil }
            return StockLine(
                sku: product.sku,
                location: shop,
                quantity: DemoCatalogue.delivery
            )
        }
        guard !lines.isEmpty else { return }
        let document = Reference(unchecked: "delivery")
        _ = await submit(.receive(Receive(lines: lines, document: document)), counting: .delivered)
    }

    /// Submits a command and records its answer, and returns false if it was refused or got no answer.
    func submit(_ command: Command, counting kind: Score.Kind?) async -> Bool {
        let request = Request(id: .mint(), actor: client.actor, command: command)
        do {
            let answer = try await client.session.send(request, timeout: Self.timeout)
            records.record(request, answer)
            scoreboard.answered(isReplay: answer.replayed)
            if let kind { scoreboard.count(kind) }
            return true
        } catch {
            guard let answer = error.refused else {
                records.recordUnanswered(request, "\(error)")
                return false
            }
            records.record(request, answer)
            scoreboard.answered(isReplay: answer.replayed)
            scoreboard.count(.refused)
            return false
        }
    }

    // MARK: Baskets

    private func basket(_ random: inout Xoshiro256) -> [StockLine] {
        let count = Int.random(in: 1...3, using: &random)
        return DemoCatalogue.products.shuffled(using: &random).prefix(count).map { product in
            StockLine(
                sku: product.sku,
                location: shop,
                quantity: Quantity.random(in: 1...2, using: &random)
            )
        }
    }

    /// Returns the lines with quantities that exceed any stock.
    private func tooMuch(_ lines: [StockLine]) -> [StockLine] {
        lines.map { line in
            StockLine(
                sku: line.sku,
                location: line.location,
                quantity: DemoCatalogue.delivery + DemoCatalogue.low
            )
        }
    }

    /// Returns the lines plus one for an item that is not in the catalogue.
    private func unknown(_ lines: [StockLine]) -> [StockLine] {
        lines + [StockLine(sku: SKU(unchecked: "no-such-thing"), location: shop, quantity: 1)]
    }
}
