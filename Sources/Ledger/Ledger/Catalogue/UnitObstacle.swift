/// The reason why a ``ChangeUnit`` is refused; raw values are stored, so a number must never be reused.
public enum UnitObstacle: UInt8, CaseIterable, Sendable {
    /// The item has been sold, held, ordered or transferred, and those documents count it in its present unit.
    case traded = 1
    /// A level has changes that are too old or too many to be checked for trade.
    case longHistory = 2
    case openDocument = 3
    /// A conflict about a count holds a correction in the present unit.
    case openConflict = 4
    /// A quantity is no whole number of the new steps, or is too many of them.
    case quantityUnfit = 5
    case storeOffline = 6
    case allotted = 7

    /// Returns the cause and the remedy, for people.
    public func explanation(of sku: SKU, at location: LocationID?) -> String {
        let place = location.map { " at \($0)" } ?? ""
        let cause =
            switch self {
            case .traded:
                "it has been sold, held, ordered or transferred\(place); create a new item, and archive this one"
            case .longHistory:
                "its history\(place) is too old or too long to rule out trade; create a new item, and archive this one"
            case .openDocument:
                "it is in an open order, transfer or purchase order\(place); cancel that first"
            case .openConflict: "a count of it has an open conflict\(place); resolve that first"
            case .quantityUnfit:
                (location == nil ? "a supplier's pack" : "its stock, policy or minimum\(place)")
                    + " doesn't fit the new decimal places; correct that quantity, or choose other decimals"
            case .storeOffline:
                "the agent\(place) is offline, and may have moved it in the old unit; wait until it is back"
            case .allotted:
                "the agent\(place) still has an allotment of it; try again, or count it there if the allotment is frozen"
            }
        return "the unit of \(sku) can't change, because \(cause)"
    }
}
