import Foundation
package import Ledger
import SwiftProtobuf

/// Converts `SetAccess` to and from its protobuf message.
extension ProtoSetAccessRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetAccess {
        let digest = tokenDigest.isEmpty ? nil : TokenDigest(bytes: tokenDigest)
        if digest == nil, !tokenDigest.isEmpty {
            reader.refuse("token_digest", "must have 32 bytes")
        }
        if case .UNRECOGNIZED(let number) = role {
            reader.refuse("role", "\(number) is not a known role")
        }
        return SetAccess(
            name: reader.identifier(name, "name"),
            as: NamedRole(role),
            locations: locationIds.enumerated().map { index, id in
                reader.identifier(id, "location_ids[\(index)]")
            },
            token: digest,
            rotates: rotate
        )
    }

    init(_ command: SetAccess) {
        self.init()
        name = command.name.text
        role = command.namedRole.map(ProtoAccessRole.init(matching:)) ?? .unspecified
        locationIds = command.locations.map(\.text)
        if let token = command.token { tokenDigest.append(contentsOf: token.bytes) }
        rotate = command.rotates
    }
}

extension NamedRole {
    /// Returns nil if the role is unspecified or unknown to this release.
    package init?(_ proto: ProtoAccessRole) {
        self.init(rawValue: UInt8(clamping: proto.rawValue))
    }
}

extension ProtoAccessGrant {
    /// Converts a grant for listing.
    ///
    /// It gives only the number of tokens, because their digests are private.
    package init(_ grant: AccessGrant) {
        self.init()
        name = grant.name.text
        role = .init(matching: grant.namedRole)
        locationIds = grant.locations.map(\.text)
        tokens = UInt32(clamping: grant.tokens.count)
    }
}

extension ProtoStoreAccessGrant {
    /// Converts a grant for a store's agent, which needs the token digests to authenticate callers.
    ///
    /// A manager is sent as the role `store`, which is all that it may be at a till, and which released agents know.
    /// They don't know cashiers, and so refuse them.
    package init(_ grant: AccessGrant) {
        self.init()
        name = grant.name.text
        role = .init(matching: grant.isManager ? NamedRole.store : grant.namedRole)
        tokenDigests = grant.tokens.map { Data($0.bytes) }
    }
}

extension AccessGrant {
    /// Converts a grant that an agent received, limiting the store role to `location`.
    ///
    /// Returns nil for an unknown role.
    package init?(_ proto: ProtoStoreAccessGrant, at location: LocationID) {
        guard let name = Ledger.Actor(proto.name), let role = NamedRole(proto.role) else {
            return nil
        }
        self.init(
            name: name,
            as: role,
            atTillOf: location,
            tokens: proto.tokenDigests.compactMap { TokenDigest(bytes: $0) }
        )
    }
}
