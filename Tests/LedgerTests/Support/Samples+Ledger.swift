import Ledger
import TestSupport

extension Samples {
    mutating func item() -> Item {
        var item = Item(
            sku: identifier(),
            title: text(),
            attributes: many { $0.attribute() },
            price: quantity(),
            currency: text(),
            state: random.pick([.active, .archived]),
            version: number()
        )
        guard random.once(in: 3) else { return item }
        (item.unit, item.product, item.productTitle, item.scaleCode) = (
            text(), text(), text(), text()
        )
        item.decimals = Int32(truncatingIfNeeded: quantity())
        item.tolerance = Int32(truncatingIfNeeded: quantity())
        item.options = many { $0.attribute() }
        return item
    }

    mutating func location() -> Location {
        Location(
            id: identifier(),
            name: text(),
            kind: random.pick([.store, .warehouse]),
            priority: Int32(truncatingIfNeeded: quantity()),
            sellsOnline: random.once(in: 2),
            state: random.pick([.active, .draining, .closed]),
            version: number()
        )
    }

    mutating func entry() -> LedgerEntry {
        switch Int.random(in: 0..<6, using: &random) {
        case 0: return LedgerEntry(stamp: time(), content: .tick)
        case 1: return LedgerEntry(stamp: time(), content: .boundary(token: number()))
        default:
            var request = Request(id: identifier(), actor: identifier(), command: command())
            request.handlesMeasured = random.once(in: 4)
            return .request(request, stamp: time())
        }
    }
}
