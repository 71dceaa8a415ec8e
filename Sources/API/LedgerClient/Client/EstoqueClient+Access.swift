public import Ledger
import LedgerAPI

/// Who may do what, of a cluster whose nodes don't let everybody do everything.
extension EstoqueClient {
    /// Gives a name a role, changes it, or takes everything from it.
    public func setAccess(
        _ command: SetAccess,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(.setAccess(command), id: id, timeout: timeout)
    }

    /// Every grant, as of the state of the node that answers.
    public func accessGrants(
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> [AccessEntry] {
        let answer: ProtoListAccessResponse =
            try await ask(ServicePath.listAccess, ProtoListAccessRequest(), timeout: timeout)
        return answer.grants.map(AccessEntry.init)
    }

    /// Who may do anything at a location, with how they are known: what its agent needs to let in its tills.
    package func storeAccess(
        at location: LocationID,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> [AccessGrant] {
        var query = ProtoListStoreAccessRequest()
        query.locationID = location.text
        let answer: ProtoListStoreAccessResponse =
            try await ask(ServicePath.listStoreAccess, query, timeout: timeout)
        return answer.grants.compactMap { AccessGrant($0, at: location) }
    }
}

/// A grant as it is shown: without the tokens.
public struct AccessEntry: Equatable, Sendable {
    /// For whom.
    public var name: String
    /// What they may do; nil when this program doesn't know the role.
    public var role: AccessRole?
    /// Of a store: where.
    public var locations: [String]
    /// How many tokens they are known by.
    public var tokens: Int

    init(_ proto: ProtoAccessGrant) {
        name = proto.name
        role = AccessRole(proto.role)
        locations = proto.locationIds
        tokens = Int(proto.tokens)
    }
}
