/// The role of a named caller, which decides the requests that the caller may make.
public enum AccessRole: UInt8, CaseIterable, Sendable {
    /// May read and change everything.
    case admin = 1
    /// May read everything, but change nothing.
    case `operator` = 2
    /// May send a shop's commands, but only for the locations in its grant.
    case store = 3
    /// May read the data that customers see, and take holds for carts.
    case channel = 4
    /// May only read the data that customers see.
    case reader = 5
}

/// A role as people name it: an ``AccessRole``, `manager` or `cashier`.
///
/// A manager is the role `store` at every location, and also runs the catalogue. A cashier is the role `reader` at a
/// node, which keeps costs out of sight, and works at the tills of its locations. Neither is a case of ``AccessRole``
/// because clients may switch over that enum exhaustively. The raw values are stored, and are those of the API.
package enum NamedRole: UInt8, CaseIterable, Sendable {
    case admin = 1
    case manager = 6
    case `operator` = 2
    case store = 3
    case cashier = 7
    case channel = 4
    case reader = 5

    package init(_ role: AccessRole, isManager: Bool, isCashier: Bool) {
        switch role {
        case _ where isCashier: self = .cashier
        case .admin: self = .admin
        case .operator: self = .operator
        case .store: self = isManager ? .manager : .store
        case .channel: self = .channel
        case .reader: self = .reader
        }
    }

    package init?(name: String) {
        guard let role = Self.allCases.first(where: { "\($0)" == name }) else { return nil }
        self = role
    }

    package var base: AccessRole {
        AccessRole(rawValue: rawValue) ?? (self == .manager ? .store : .reader)
    }

    /// Whether a grant of this role names the locations at which it applies.
    package var hasLocations: Bool { self == .store || self == .cashier }
}

/// The SHA-256 hash of an access token, which the ledger stores instead of the token itself.
public typealias TokenDigest = FactHash

/// The permissions of one named caller: a role, its locations and its tokens.
public struct AccessGrant: Equatable, Sendable {
    /// The caller's name, which is either the name in its certificate or the name that its tokens were issued to.
    public var name: Actor
    public var role: AccessRole
    /// Whether a caller with the `store` role is a manager, who acts at every location and runs the catalogue.
    public var isManager = false
    /// Whether a caller with the `reader` role is a cashier, who works at the tills of its locations.
    public var isCashier = false
    /// The locations at which a cashier, or a caller with the `store` role, may act.
    public var locations: [LocationID]
    /// The hashes of the caller's valid tokens, newest first.
    public var tokens: [TokenDigest]
    public init(name: Actor, role: AccessRole, locations: [LocationID], tokens: [TokenDigest]) {
        self.name = name
        self.role = role
        self.locations = locations
        self.tokens = tokens
    }

    package init(name: Actor, as role: NamedRole, locations: [LocationID], tokens: [TokenDigest]) {
        self.init(name: name, role: role.base, locations: locations, tokens: tokens)
        (isManager, isCashier) = (role == .manager, role == .cashier)
    }

    /// Creates the grant as the agent of `location` applies it, where managers and cashiers have the role `store`.
    package init(
        name: Actor,
        as role: NamedRole,
        atTillOf location: LocationID,
        tokens: [TokenDigest]
    ) {
        let base = role == .cashier ? .store : role.base
        self.init(
            name: name,
            role: base,
            locations: base == .store ? [location] : [],
            tokens: tokens
        )
        isCashier = role == .cashier
    }

    package var namedRole: NamedRole {
        NamedRole(role, isManager: isManager, isCashier: isCashier)
    }

    /// The locations to which a store or a cashier is limited, or nil for every other role.
    package var scope: [LocationID]? { namedRole.hasLocations ? locations : nil }

    /// Whether the grant covers the location.
    public func reaches(_ location: LocationID) -> Bool { scope?.contains(location) ?? true }
}

extension Actor {
    /// The name of any caller that presents neither a certificate nor a token.
    public static let anonymous = Actor(unchecked: "anonymous")

    /// The beginning of the name that a store's agent gets for a one-time code.
    package static let tillPrefix = "till:"

    /// Whether this is a visitor: ``anonymous``, alone or followed by the name that it claimed.
    var isVisitor: Bool { self == .anonymous || text.utf8.starts(with: "anonymous/".utf8) }
}

extension Request {
    /// The request with a visitor as its actor, from which the rules know that an order needs a time to pay by.
    package var askedByVisitor: Request {
        var asked = self
        if !actor.isVisitor { asked.actor = Actor("\(Actor.anonymous)/\(actor)") ?? .anonymous }
        return asked
    }

    /// Returns the request with its actor set to `authenticated/claimed`, so that the journal records both names.
    ///
    /// If the names are equal or too long together, the actor is the authenticated name alone.
    public func asked(by grant: AccessGrant) -> Request {
        var asked = self
        let both = Actor("\(grant.name)/\(actor)")
        asked.actor = actor == grant.name ? grant.name : both ?? grant.name
        return asked
    }
}

extension StoreRecordKey {
    /// The number of rows that grants are hashed into, except those that a till has got by a code.
    ///
    /// Each row stays small, and a scan of this fixed range finds every grant. Any one of these rows turns roles on.
    public static let accessRows = 256
    /// The number of all rows of grants.
    ///
    /// Those from ``accessRows`` on hold the grants of tills.
    package static let accessRowsWithTills = 2 * accessRows

    /// Returns the key of one of the rows that store access grants.
    public static func access(_ row: Int) -> Self {
        Self(kind: .access, place: UInt64(row), sequence: 0, line: 0)
    }

    /// Returns the key of the row that stores the grant for `name`.
    static func access(of name: Actor, isForTill: Bool = false) -> Self {
        var hash = MixHash()
        hash.add(Array(name.text.utf8).span.bytes)
        return .access(Int(hash.value % UInt64(accessRows)) + (isForTill ? accessRows : 0))
    }
}
