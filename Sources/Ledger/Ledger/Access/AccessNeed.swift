/// The permission that an API method requires of its caller.
public enum AccessNeed: CaseIterable, Sendable {
    /// Needs no permission: anybody may check the service's health and capabilities.
    case nothing
    /// Reading the data that customers see: the catalogue, prices and availability.
    case goods
    /// Reading past stock levels and the cluster's members, which any caller except the anonymous one may do.
    case named
    /// Reading reservations and their owners.
    case holds
    /// Taking and releasing holds for shopping carts.
    case carts
    /// Reading the full history and all lists, including the names of people.
    case books
    /// Reading the operational status of the nodes and the cluster.
    case operations
    /// Sending commands, each of which is also authorized individually.
    case commands
    /// Using the methods that only shops call, for the caller's own locations.
    case shop
    /// Changing the cluster's membership and access grants.
    case administration
}

extension AccessRole {
    /// Whether the role includes the permission `need`.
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
    /// Whether the grant includes the permission `need`.
    ///
    /// Both the gRPC and the HTTP API authorize calls with this check.
    package func allows(_ need: AccessNeed) -> Bool {
        role.allows(need) && (need != .named || name != .anonymous) && (need != .shop || !isManager)
    }
}
