import Histories
import Ledger
import LedgerModel

/// Generates random commands and reads over only a few items and locations, so that clients conflict.
struct CommandSource: Sendable {
    let skus: [SKU]
    let places: [LocationID]
    private let weighs: Bool
    private let owners = (1...3).map {
        Owner(kind: .customer, reference: Reference(unchecked: "customer-\($0)"))
    }
    private let agent = Owner(kind: .store, reference: Reference(unchecked: "agent"))
    private let reason = Reference(unchecked: "damaged")

    init(_ plan: SwarmPlan.ClientPlan) {
        weighs = plan.weighs
        skus = (1...plan.skus).map { SKU(unchecked: "sku-\($0)") }
        places = (1...plan.locations).map { LocationID(unchecked: "place-\($0)") }
    }

    /// Returns the commands that create the catalogue, and deliver `units` to each level.
    func opening(units: Quantity) -> [Command] {
        skus.map(item)
            + places.map { .upsertLocation(UpsertLocation(id: $0, name: $0.text)) }
            + skus.map { sku in
                let lines = places.map { StockLine(sku: sku, location: $0, quantity: units) }
                return .receive(Receive(lines: lines))
            }
    }

    private func item(_ sku: SKU) -> Command {
        var edit = UpsertItem(sku: sku, title: sku.text)
        if weighs { (edit.unit, edit.decimals, edit.tolerance) = ("kg", 1, 50) }
        return edit.command
    }

    func command(_ client: inout SimulatedClient, _ chance: inout Chance) -> Command {
        switch chance.below(40) {
        case 0:
            return .upsertItem(
                UpsertItem(
                    sku: chance.pick(skus),
                    title: "edition \(chance.below(100))",
                    price: Int64(chance.below(1_000)),
                    currency: "EUR",
                    expectedVersion: chance.once(in: 2) ? UInt64(chance.below(4)) : nil
                )
            )
        case 1:
            let place = chance.pick(places)
            return .upsertLocation(UpsertLocation(id: place, name: "\(chance.below(9))"))
        case 2..<10: return .receive(Receive(lines: lines(&chance)))
        case 10..<12: return .adjust(adjustment(&chance))
        case 12..<17: return .sell(Sell(lines: lines(&chance)))
        case 17..<28:
            let hold = reserve(&client, &chance)
            client.lastLines = hold.lines
            return .reserve(hold)
        case 28..<30:
            return .extend(Extend(reservation: known(client, &chance), ttl: ttl(&chance)))
        case 30..<34: return .confirm(Confirm(reservation: known(client, &chance)))
        case 34..<37 where weighs:
            let lines = client.lastLines.map { line in
                StockLine(
                    sku: line.sku,
                    location: line.location,
                    quantity: max(1, line.quantity + chance.pick([-1, 1, 2]))
                )
            }
            return .fulfill(
                Fulfill(
                    reservation: client.reservations.last ?? known(client, &chance),
                    lines: lines
                )
            )
        case 34..<37: return .fulfill(Fulfill(reservation: known(client, &chance)))
        default:
            return .release(Release(reservation: known(client, &chance), reason: reason))
        }
    }

    /// Returns a hold for a burst, with an owner of its own so that no owner reaches its quota of holds.
    func hold(
        inBurst number: Int,
        ttl: Milliseconds,
        _ client: inout SimulatedClient,
        _ chance: inout Chance
    ) -> Command {
        let id = ReservationID(unchecked: "crowd-\(number)")
        client.remember(id)
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "crowd-\(number)"))
        return .reserve(Reserve(reservation: id, owner: owner, lines: lines(&chance), ttl: ttl))
    }

    func question(_ client: SimulatedClient, _ chance: inout Chance) -> ClientIntent.Content {
        let subject: ReadSubject =
            switch chance.below(10) {
            case 0..<6: .level(chance.pick(skus), chance.pick(places))
            case 6: .item(chance.pick(skus))
            case 7: .location(chance.pick(places))
            default: .reservation(known(client, &chance))
            }
        let promise: ReadPromise =
            switch chance.below(4) {
            case 0: .stale
            case 1: .bounded(maxStaleness: Span.milliseconds(chance.pick([1, 60, 300, 2_000])))
            case 2: .session(minPosition: client.seen)
            default: .linearizable
            }
        return .read(subject, promise)
    }

    private func reserve(_ client: inout SimulatedClient, _ chance: inout Chance) -> Reserve {
        let replaced = chance.once(in: 6) ? known(client, &chance) : nil
        let id = ReservationID(unchecked: "r-\(client.number)-\(client.lastRequest)")
        client.remember(id)
        return Reserve(
            reservation: id,
            owner: chance.once(in: 8) ? agent : chance.pick(owners),
            lines: lines(&chance),
            ttl: ttl(&chance),
            replaces: replaced
        )
    }

    private func adjustment(_ chance: inout Chance) -> Adjust {
        let lines = lines(&chance).map { line in
            StockLine(
                sku: line.sku,
                location: line.location,
                quantity: chance.once(in: 2) ? line.quantity : -line.quantity
            )
        }
        return Adjust(lines: lines, reason: chance.once(in: 8) ? nil : reason)
    }

    /// Picks one of the client's own reservations, or occasionally one that may be another client's or not exist.
    private func known(_ client: SimulatedClient, _ chance: inout Chance) -> ReservationID {
        guard !client.reservations.isEmpty, !chance.once(in: 10) else {
            return ReservationID(unchecked: "r-\(chance.below(3))-\(chance.below(60))")
        }
        return chance.pick(client.reservations)
    }

    private func ttl(_ chance: inout Chance) -> Milliseconds {
        Milliseconds(UInt64(chance.pick([5, 200, 2_000, 60_000, 86_400_000])))
    }

    private func lines(_ chance: inout Chance) -> [StockLine] {
        (0..<chance.pick([1, 1, 1, 2, 3])).map { _ in
            StockLine(
                sku: chance.pick(skus),
                location: chance.pick(places),
                quantity: Quantity(chance.number(in: 1...4))
            )
        }
    }
}
