/// The rule that stores access grants; the gRPC and HTTP services enforce them.
extension LedgerRules {
    /// The number of valid tokens per caller.
    ///
    /// The previous token stays valid so that no client is locked out during a rotation.
    private static let tokensRetained = 2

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
        if case .access(let stored)? = try state.storeRecord(key) { grants = stored }
        let old = grants.first { $0.name == command.name }
        grants.removeAll { $0.name == command.name }
        if let role = command.namedRole {
            let tokens = [command.token].compactMap { $0 } + (old?.tokens ?? [])
            grants.append(
                AccessGrant(
                    name: command.name,
                    as: role,
                    locations: command.locations.sorted(),
                    tokens: Array(tokens.prefix(tokensRetained))
                )
            )
            grants.sort { $0.name < $1.name }
        }
        changes.access.append(key)
        state.setStoreRecord(grants.isEmpty ? nil : .access(grants), key: key)
        return .done
    }
}
