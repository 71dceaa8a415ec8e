package import Ledger

/// What a shop writes in JSON: at its agent, or at any node of the cluster.
package enum ShopWrite: Equatable {
    case sale
    case receipt
    case returnGoods
    case count
    case damage
    case writeOff
    case adjustment
    case pickUp(ReservationID)
    /// Only at a node: an agent knows of no other place.
    case transfer
    case ship(TransferID)
    case arrive(TransferID)
    case price

    /// The members that its body may have everywhere.
    var members: Set<String> {
        switch self {
        case .sale: ["lines", "document", "sale"]
        case .receipt, .count: ["lines", "document", "really"]
        case .returnGoods: ["sale", "reservation", "lines", "disposition", "reason", "document"]
        case .damage, .writeOff: ["lines", "reason", "document"]
        case .adjustment: ["lines", "reason", "document", "really"]
        case .pickUp: ["lines"]
        case .transfer: ["transfer", "from", "to", "lines", "document"]
        case .ship, .arrive: ["lines", "document"]
        case .price: ["sku", "price"]
        }
    }

    /// Those that only a store's agent knows.
    var tillMembers: Set<String> {
        switch self {
        case .sale: ["payment", "inHand"]
        case .returnGoods: ["payment"]
        case .count: ["step"]
        case .ship: ["inHand"]
        default: []
        }
    }

    /// Whether it has one place; a transfer has two of its own.
    var hasLocation: Bool {
        switch self {
        case .transfer, .ship, .arrive: false
        default: true
        }
    }
}
