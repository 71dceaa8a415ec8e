/// Grants a role to a name, changes that role, or revokes all of the name's access.
public struct SetAccess: Equatable, Sendable {
    /// The caller whose access changes.
    public var name: Actor
    /// The new role, or nil to revoke all access.
    public var role: AccessRole?
    /// Whether the role `store` is granted as a manager, without locations; see ``AccessGrant/isManager``.
    public var isManager = false
    /// Whether the role `reader` is granted as a cashier, with locations; see ``AccessGrant/isCashier``.
    public var isCashier = false
    /// The locations at which a cashier, or a caller with the `store` role, may act.
    public var locations: [LocationID]
    /// The hash of a new token, which ends the caller's other tokens, or nil to leave them unchanged.
    public var token: TokenDigest?
    /// Whether the previous token stays valid beside the new one, so that a program can switch without downtime.
    public var rotates = false
    /// Whether a store's agent gets this grant for a one-time code.
    ///
    /// Such a grant doesn't turn roles on, so a till can connect to an open ledger, and still works once that closes.
    package var isForTill = false
    public init(
        name: Actor,
        role: AccessRole?,
        locations: [LocationID] = [],
        token: TokenDigest? = nil,
        rotates: Bool = false
    ) {
        self.name = name
        self.role = role
        self.locations = locations
        self.token = token
        self.rotates = rotates
    }

    package init(
        name: Actor,
        as role: NamedRole?,
        locations: [LocationID] = [],
        token: TokenDigest? = nil,
        rotates: Bool = false
    ) {
        self.init(
            name: name,
            role: role?.base,
            locations: locations,
            token: token,
            rotates: rotates
        )
        (isManager, isCashier) = (role == .manager, role == .cashier)
    }

    package var namedRole: NamedRole? {
        role.map { NamedRole($0, isManager: isManager, isCashier: isCashier) }
    }
}

extension SetAccess: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setAccess }
    static var scope: CommandScope { .alone }
    package var command: Command { .setAccess(self) }
    var featureVersion: FeatureVersion { isCashier ? .fourthRelease : .oldestWritten }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: name)) }

    func validate(_ validation: inout Validation) {
        validation.fits(locations, "location_ids")
        validation.require(
            Set(locations).count == locations.count,
            "location_ids",
            "must not be repeated"
        )
        validation.require(
            !isManager || role == .store,
            "role",
            "must be store for a manager"
        )
        validation.require(!isCashier || role == .reader, "role", "must be reader for a cashier")
        validation.require(!isForTill || namedRole == .store, "role", "must be store for a till")
        validation.require(
            locations.isEmpty == (namedRole?.hasLocations != true),
            "location_ids",
            "are required for the roles store and cashier, and not allowed for other roles"
        )
        validation.require(
            token == nil || role != nil,
            "token_digest",
            "must come with a role"
        )
        validation.require(!rotates || token != nil, "rotate", "must come with a new token")
        validation.require(
            name != .anonymous || token == nil && namedRole?.isPublic != false,
            "role",
            "must be channel or reader for anonymous, without a token"
        )
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, flag: \.rotates), .init(2, flag: \.isForTill),
    ]
}

extension SetAccess {
    /// The reason code for the command's journal row.
    ///
    /// These codes are stored, so they must never change.
    var reason: Reference {
        let word =
            switch namedRole {
            case .admin: "GRANT_ADMIN"
            case .manager: "GRANT_MANAGER"
            case .operator: "GRANT_OPERATOR"
            case .store: "GRANT_STORE"
            case .cashier: "GRANT_CASHIER"
            case .channel: "GRANT_CHANNEL"
            case .reader: "GRANT_READER"
            case nil: "REVOKE"
            }
        return Reference(unchecked: word)
    }
}

extension NamedRole {
    /// Whether the role may be granted to anonymous callers.
    fileprivate var isPublic: Bool { self == .channel || self == .reader }
}
