package import Ledger
package import NIOCore
import Synchronization

/// The one-time codes with which stores' agents get their role.
///
/// Codes live only in the memory of the node that made them, so a restart ends them. The first token that is presented
/// with a code takes it, and only that token can retry.
package final class TillCodes: Sendable {
    /// What a new agent must know before it can call the cluster.
    package struct Directions: Sendable {
        /// The nodes' gRPC addresses, beginning with this node's.
        package var nodes: [String]
        /// The certificates of the trusted authorities, in DER; empty without TLS.
        package var authorities: [[UInt8]]

        package init(nodes: [String], authorities: [[UInt8]]) {
            (self.nodes, self.authorities) = (nodes, authorities)
        }
    }

    private struct Invitation {
        let location: LocationID
        let issuer: Ledger.Actor
        let request: RequestID
        let expiry: NIODeadline
        var token: TokenDigest?
    }

    package static let minutesValid: Int64 = 60

    package let directions: @Sendable () -> Directions
    private let invitations = Mutex<[TokenDigest: Invitation]>([:])

    package init(directions: @escaping @Sendable () -> Directions) { self.directions = directions }

    /// Makes the code with this digest valid for a location.
    ///
    /// Its grant will have the id `request`.
    package func add(
        _ code: TokenDigest,
        for location: LocationID,
        by issuer: Ledger.Actor,
        request: RequestID,
        at now: NIODeadline = .now()
    ) {
        let expiry = now + .minutes(Self.minutesValid)
        invitations.withLock { invitations in
            invitations = invitations.filter { $0.value.expiry > now }
            invitations[code] = Invitation(
                location: location,
                issuer: issuer,
                request: request,
                expiry: expiry
            )
        }
    }

    /// Returns the request that grants the role to `token`, or nil if the code isn't valid for it and the location.
    package func redeem(
        _ code: TokenDigest,
        at location: LocationID,
        for token: TokenDigest,
        at now: NIODeadline = .now()
    ) -> Request? {
        invitations.withLock { invitations in
            guard let invitation = invitations[code], invitation.expiry > now,
                invitation.location == location, invitation.token ?? token == token
            else { return nil }
            invitations[code]?.token = token
            // A location's id may be too long for a name.
            let prefix = Ledger.Actor.tillPrefix
            let name =
                Ledger.Actor(prefix + location.text)
                ?? Ledger.Actor(unchecked: prefix + invitation.request.text)
            // The store's former agent keeps its token, because it may still have sales to send.
            var grant = SetAccess(
                name: name,
                role: .store,
                locations: [location],
                token: token,
                rotates: true
            )
            grant.isForTill = true
            return Request(
                id: invitation.request,
                actor: invitation.issuer,
                command: .setAccess(grant)
            )
        }
    }
}
