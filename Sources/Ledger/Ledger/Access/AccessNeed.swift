/// What a method is for; who may use it follows from that.
public enum AccessNeed: CaseIterable, Sendable {
    /// Whether the service lives, and what it can do: for everybody.
    case nothing
    /// What customers may see: the catalogue, prices, and what is where.
    case goods
    /// What any caller with a name may see, but no visitor: past stock, and the cluster's members.
    case named
    /// What is held for whom.
    case holds
    /// Takes holds for carts, and gives them back.
    case carts
    /// All books, with everybody's names.
    case books
    /// How nodes and cluster do.
    case operations
    /// Commands, each of which is looked at by itself.
    case commands
    /// What only a shop does, at its own locations.
    case shop
    /// The cluster's members, and who may do what.
    case administration
}

extension AccessRole {
    /// Whether the role may use what has this need.
    public func allows(_ need: AccessNeed) -> Bool {
        switch need {
        case .nothing, .goods, .named: true
        case .holds: self != .reader
        case .carts: self == .admin || self == .channel
        case .books: self == .admin || self == .operator || self == .store
        case .operations: self == .admin || self == .operator
        case .commands: self == .admin || self == .store || self == .channel
        case .shop: self == .admin || self == .store
        case .administration: self == .admin
        }
    }
}

extension AccessGrant {
    /// Whether the holder may use what has this need.
    ///
    /// gRPC and HTTP both decide by this.
    package func allows(_ need: AccessNeed) -> Bool {
        role.allows(need) && (need != .named || name != .anonymous)
    }
}
