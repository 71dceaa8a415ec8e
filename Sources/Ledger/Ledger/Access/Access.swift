/// What somebody may do who is known by name.
public enum AccessRole: UInt8, CaseIterable, Sendable {
    /// Everything.
    case admin = 1
    /// Sees everything, changes nothing.
    case `operator` = 2
    /// Does what a shop does, at its own locations.
    case store = 3
    /// Reads what customers may see, and takes holds for carts.
    case channel = 4
    /// Reads what customers may see.
    case reader = 5
}

/// What the ledger keeps of a token: its SHA-256, from which nobody gets the token back.
public typealias TokenDigest = FactHash

/// Who may do what.
public struct AccessGrant: Equatable, Sendable {
    /// Whom it is for: the name in a certificate, or of whoever has the tokens.
    public var name: Actor
    /// What they may do.
    public var role: AccessRole
    /// Of a store: where.
    public var locations: [LocationID]
    /// What they are known by beside a certificate, the newest first.
    public var tokens: [TokenDigest]
    public init(name: Actor, role: AccessRole, locations: [LocationID], tokens: [TokenDigest]) {
        self.name = name
        self.role = role
        self.locations = locations
        self.tokens = tokens
    }

    /// Whether they may do anything at a location.
    public func reaches(_ location: LocationID) -> Bool {
        role != .store || locations.contains(location)
    }
}

extension Actor {
    /// All who show neither a certificate nor a token.
    public static let anonymous = Actor(unchecked: "anonymous")
}

extension Request {
    /// In the journal stands who is known to have asked, and behind that who they say it was.
    public func asked(by grant: AccessGrant) -> Request {
        var asked = self
        let both = Actor("\(grant.name)/\(actor)")
        asked.actor = actor == grant.name ? grant.name : both ?? grant.name
        return asked
    }
}

extension StoreRecordKey {
    /// Grants are kept in so many rows: each is small, and all are found without a list of them.
    public static let accessRows = 256

    /// Of some of the grants.
    public static func access(_ row: Int) -> Self {
        Self(kind: .access, place: UInt64(row), sequence: 0, line: 0)
    }

    /// Of the grant for a name.
    static func access(of name: Actor) -> Self {
        var hash = MixHash()
        hash.add(Array(name.text.utf8).span.bytes)
        return .access(Int(hash.value % UInt64(accessRows)))
    }
}
