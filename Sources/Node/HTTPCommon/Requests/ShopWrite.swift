package import Ledger

/// A write that a store can send as JSON, either to its agent or to any node.
package enum ShopWrite: Equatable {
    case sale
    case receipt
    case returnGoods
    case count
    case damage
    case writeOff
    case adjustment
    case pickUp(ReservationID)
    /// Creates a transfer, which only a node can do, because an agent knows no other locations.
    case transfer
    case ship(TransferID)
    case arrive(TransferID)
    case price

    /// The JSON members that the body may have, on both nodes and agents.
    var members: Set<String> {
        switch self {
        case .sale: ["lines", "document", "sale"]
        case .receipt, .count: ["lines", "document", "really"]
        case .returnGoods:
            ["sale", "reservation", "lines", "disposition", "reason", "document", "returnId"]
        case .damage, .writeOff: ["lines", "reason", "document"]
        case .adjustment: ["lines", "reason", "document", "really"]
        case .pickUp: ["lines", "releasesRest"]
        case .transfer: ["transfer", "from", "to", "lines", "document"]
        case .ship, .arrive: ["lines", "document"]
        case .price: ["sku", "price"]
        }
    }

    /// The further JSON members that only a store's agent accepts.
    var tillMembers: Set<String> {
        switch self {
        case .sale: ["payment", "inHand"]
        case .returnGoods, .pickUp: ["payment"]
        case .count: ["step"]
        case .ship: ["inHand"]
        default: []
        }
    }

    /// The further JSON members that only a node accepts; a transfer has its own source and destination.
    var nodeMembers: Set<String> {
        switch self {
        case .transfer, .ship, .arrive: []
        case .returnGoods: ["location", "refund"]
        case .price: ["location", "expectedVersion"]
        default: ["location"]
        }
    }
}
