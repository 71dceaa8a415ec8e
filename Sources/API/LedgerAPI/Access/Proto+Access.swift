import Foundation
package import Ledger
import SwiftProtobuf

/// Grants, between messages and the ledger.
extension ProtoSetAccessRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetAccess {
        let digest = tokenDigest.isEmpty ? nil : TokenDigest(bytes: tokenDigest)
        if digest == nil, !tokenDigest.isEmpty {
            reader.refuse("token_digest", "must have 32 bytes")
        }
        if case .UNRECOGNIZED(let number) = role {
            reader.refuse("role", "\(number) is no role")
        }
        return SetAccess(
            name: reader.identifier(name, "name"),
            role: AccessRole(role),
            locations: locationIds.enumerated().map { index, id in
                reader.identifier(id, "location_ids[\(index)]")
            },
            token: digest
        )
    }

    init(_ command: SetAccess) {
        self.init()
        name = command.name.text
        role = command.role.map(ProtoAccessRole.init(matching:)) ?? .unspecified
        locationIds = command.locations.map(\.text)
        if let token = command.token { tokenDigest.append(contentsOf: token.bytes) }
    }
}

extension AccessRole {
    /// Nil for none, and for one that is unknown here.
    package init?(_ proto: ProtoAccessRole) {
        self.init(rawValue: UInt8(clamping: proto.rawValue))
    }
}

extension ProtoAccessGrant {
    /// Without the tokens' digests, which are nobody's business.
    package init(_ grant: AccessGrant) {
        self.init()
        name = grant.name.text
        role = .init(matching: grant.role)
        locationIds = grant.locations.map(\.text)
        tokens = UInt32(clamping: grant.tokens.count)
    }
}

extension ProtoStoreAccessGrant {
    /// What an agent must know to let somebody in.
    package init(_ grant: AccessGrant) {
        self.init()
        name = grant.name.text
        role = .init(matching: grant.role)
        tokenDigests = grant.tokens.map { Data($0.bytes) }
    }
}

extension AccessGrant {
    /// What somebody may do at one location; nil for a role that is unknown here.
    package init?(_ proto: ProtoStoreAccessGrant, at location: LocationID) {
        guard let name = Ledger.Actor(proto.name), let role = AccessRole(proto.role) else {
            return nil
        }
        self.init(
            name: name,
            role: role,
            locations: role == .store ? [location] : [],
            tokens: proto.tokenDigests.compactMap { TokenDigest(bytes: $0) }
        )
    }
}
