import JSON
package import Ledger
import LedgerAPI

extension OrderRouting: Shaped {
    /// Every property but `lastStep` is left out while it is empty.
    package static let shape = Shape<Self> {
        let steps = (0...UInt8.max).compactMap(Step.init(rawValue:))
        Property("lastStep", .word(steps.map(\.word))) { $0.lastStep.word }
        Property("pickUp", .ifAny(.identifier)) { $0.pickUp }
            .about(
                "The store at which the customer collects, while goods have yet to arrive there."
            )
        Property("promisedBy", .ifAny(.time)) { $0.promisedBy }
            .about("When the customer gets the goods even if they come from the backing.")
        Property("notFoundAt", .unlessEmpty(.identifier)) { $0.notFoundAt }
            .about("The locations that lacked the goods.")
        Property("automaticMoves", .ifAny(.count)) {
            $0.automaticMoves > 0 ? $0.automaticMoves : Int32?.none
        }
        Property("wait", .ifAny(.object(OrderWait.shape))) { $0.wait }
            .about("The request, move or cancellation that waits for stores.")
    }
}

extension OrderWait: Shaped {
    package static let shape = Shape<Self> {
        let kinds = (0...UInt8.max).compactMap(Kind.init(rawValue:))
        Property("kind", .word(kinds.map(\.word))) { $0.kind.word }
        Property("stores", .list(of: .identifier)) { $0.stores }
            .about("The stores that have not answered yet.")
        Property("decideBy", .ifAny(.time)) { $0.decideBy }
            .about("When a request is decided without its stores.")
        Property("destination", .ifAny(.identifier)) { $0.destination }
        Property("lines", .unlessEmpty(.object(StockLine.shape))) { $0.lines }
            .about("The units to move or to cancel.")
        Property("backing", .unlessEmpty(.object(StockLine.shape))) { $0.backing }
            .about("The units that are reserved for the order at other locations.")
        Property("bringsGoods", .ifAny(.flag)) { $0.bringsGoods ? true : Bool?.none }
    }
}

extension StockLine {
    static let shape = Shape<Self>(sku: \.sku) {
        Property("sku", .identifier) { $0.sku }
        Property("location", .identifier) { $0.location }
        Property.measure
        Property("quantity", .quantity) { $0.quantity }
    }
}
