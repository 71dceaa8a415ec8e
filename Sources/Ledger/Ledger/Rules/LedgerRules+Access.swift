/// Grants: the ledger keeps them, and those who let callers in hold them to it.
extension LedgerRules {
    /// A new token leaves the one before it valid, so that nobody is locked out while it is handed over.
    private static let tokensKept = 2

    static func setAccess<State: LedgerRows>(
        _ command: SetAccess,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        for location in command.locations {
            guard try state.locationKey(location) != nil else {
                return .refused(.locationNotFound(location))
            }
        }
        let key = StoreRecordKey.access(of: command.name)
        var grants: [AccessGrant] = []
        if case .access(let kept)? = try state.storeRecord(key) { grants = kept }
        let old = grants.first { $0.name == command.name }
        grants.removeAll { $0.name == command.name }
        if let role = command.role {
            let tokens = [command.token].compactMap { $0 } + (old?.tokens ?? [])
            grants.append(
                AccessGrant(
                    name: command.name,
                    role: role,
                    locations: command.locations.sorted(),
                    tokens: Array(tokens.prefix(tokensKept))
                )
            )
            grants.sort { $0.name < $1.name }
        }
        changes.access.append(key)
        state.setStoreRecord(grants.isEmpty ? nil : .access(grants), key: key)
        return .done
    }
}

extension SetAccess {
    /// The reason of its journal row.
    ///
    /// These words are stored, so they never change.
    var reason: Reference {
        let word =
            switch role {
            case .admin: "GRANT_ADMIN"
            case .operator: "GRANT_OPERATOR"
            case .store: "GRANT_STORE"
            case .channel: "GRANT_CHANNEL"
            case .reader: "GRANT_READER"
            case nil: "REVOKE"
            }
        return Reference(unchecked: word)
    }
}

extension Validation {
    mutating func check(_ command: SetAccess) {
        let fits = command.locations.count <= LedgerLimits.linesMax
        require(fits, "location_ids", "must be at most \(LedgerLimits.linesMax)")
        require(
            Set(command.locations).count == command.locations.count,
            "location_ids",
            "must not come twice"
        )
        require(
            command.locations.isEmpty == (command.role != .store),
            "location_ids",
            "must be given for a store, and only for one"
        )
        require(
            command.token == nil || command.role != nil,
            "token_digest",
            "must come with a role"
        )
        require(
            command.name != .anonymous || command.token == nil && command.role?.isPublic != false,
            "role",
            "must be channel or reader for anonymous, without a token"
        )
    }
}

extension AccessRole {
    /// Whether strangers may have it.
    fileprivate var isPublic: Bool { self == .channel || self == .reader }
}
