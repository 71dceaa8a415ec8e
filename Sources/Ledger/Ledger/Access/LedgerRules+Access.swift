/// The rule that stores access grants; the gRPC and HTTP services enforce them.
extension LedgerRules {
    static func setAccess<State: LedgerRows>(
        _ command: SetAccess,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        for location in command.locations {
            guard try state.locationKey(location) != nil else {
                return .refused(.locationNotFound(location))
            }
        }
        let ordinary = StoreRecordKey.access(of: command.name)
        let ofTill = StoreRecordKey.access(of: command.name, isForTill: true)
        let (key, other) = command.isForTill ? (ofTill, ordinary) : (ordinary, ofTill)
        // A name has one grant, so it leaves the other row.
        var otherGrants = try Self.grants(in: other, &state) ?? []
        let moved = otherGrants.firstIndex { $0.name == command.name }.map {
            otherGrants.remove(at: $0)
        }
        if moved != nil {
            changes.access.append(other)
            state.setStoreRecord(.access(otherGrants), key: other)
        }
        let stored = try Self.grants(in: key, &state)
        let old = moved ?? stored?.first { $0.name == command.name }
        var grants = stored?.filter { $0.name != command.name } ?? []
        if let role = command.namedRole {
            grants.append(
                AccessGrant(
                    name: command.name,
                    as: role,
                    locations: command.locations.sorted(),
                    tokens: tokens(after: command, origin, old: old?.tokens ?? [])
                )
            )
            grants.sort { $0.name < $1.name }
        }
        changes.access.append(key)
        // The empty row records that the ledger has had a grant, so revoking the last one doesn't open the ledger.
        let keepsRow = !grants.isEmpty || stored != nil && origin.featureVersion >= .fourthRelease
        state.setStoreRecord(keepsRow ? .access(grants) : nil, key: key)
        return .done
    }

    private static func grants<State: LedgerRows>(
        in row: StoreRecordKey,
        _ state: inout State
    ) throws(State.Failure) -> [AccessGrant]? {
        guard case .access(let grants)? = try state.storeRecord(row) else { return nil }
        return grants
    }

    /// Returns the tokens that are valid after the command, newest first.
    private static func tokens(
        after command: SetAccess,
        _ origin: CommandOrigin,
        old: [TokenDigest]
    ) -> [TokenDigest] {
        guard let new = command.token else { return old }
        guard origin.featureVersion >= .fourthRelease else { return [new] + old.prefix(1) }
        // A rotation that is repeated under another request id must not push the previous token out.
        return command.rotates ? [new] + old.filter { $0 != new }.prefix(1) : [new]
    }
}
