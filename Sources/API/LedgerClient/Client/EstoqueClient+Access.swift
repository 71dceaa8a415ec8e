import Foundation
public import Ledger
package import LedgerAPI

/// Manages access grants, which apply on clusters that enforce roles.
extension EstoqueClient {
    /// Grants a role to a name, changes its role, or revokes all of its access.
    public func setAccess(
        _ command: SetAccess,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(.setAccess(command), id: id, timeout: timeout)
    }

    /// Returns every grant that the answering node knows.
    public func accessGrants(
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> [AccessEntry] {
        let answer = try await ask(ProtoListAccessRequest(), timeout: timeout)
        return answer.grants.map(AccessEntry.init)
    }

    /// Returns the grants that apply at a location, with their token digests, so its agent can authenticate tills.
    package func storeAccess(
        at location: LocationID,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> StoreGrants {
        var query = ProtoListStoreAccessRequest()
        query.locationID = location.text
        let answer = try await ask(query, timeout: timeout)
        return StoreGrants(
            grants: answer.grants.compactMap { AccessGrant($0, at: location) },
            // A node of 0.3.0 doesn't say, but if it enforces roles, it lists at least the agent's own grant.
            areEnforced: answer.hasEnforced ? answer.enforced : !answer.grants.isEmpty
        )
    }

    /// Exchanges a one-time code for the role `store`, which `token` then proves.
    ///
    /// Only the node that made the code knows it.
    package func connectTill(
        at location: LocationID,
        code: BearerToken,
        token: TokenDigest,
        timeout: Duration? = nil
    ) async throws(EstoqueError) {
        var request = ProtoConnectTillRequest()
        (request.locationID, request.code) = (location.text, code.text)
        request.tokenDigest = Data(token.bytes)
        _ = try await ask(request, timeout: timeout)
    }
}

/// The grants that apply at a store, and whether the cluster enforces roles.
package struct StoreGrants: Equatable, Sendable {
    package var grants: [AccessGrant]
    package var areEnforced: Bool

    package init(grants: [AccessGrant], areEnforced: Bool) {
        self.grants = grants
        self.areEnforced = areEnforced
    }
}

/// An access grant as it is listed, without its tokens.
public struct AccessEntry: Equatable, Sendable {
    /// The name of the grant's holder.
    public var name: String
    /// The holder's role, or nil if this client doesn't know the role.
    public var role: AccessRole?
    /// Whether a holder with the role `store` is a manager, who has no list of locations.
    public var isManager: Bool
    /// Whether a holder with the role `reader` is a cashier, who works at the tills of its locations.
    public var isCashier: Bool
    /// The locations to which a store or a cashier is limited.
    public var locations: [String]
    /// The number of tokens that identify the holder.
    public var tokens: Int

    init(_ proto: ProtoAccessGrant) {
        name = proto.name
        role = NamedRole(proto.role)?.base
        isManager = NamedRole(proto.role) == .manager
        isCashier = NamedRole(proto.role) == .cashier
        locations = proto.locationIds
        tokens = Int(proto.tokens)
    }
}
