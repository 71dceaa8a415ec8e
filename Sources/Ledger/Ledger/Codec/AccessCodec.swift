import Bytes

/// Grants, and the command that changes them.
extension SetAccess {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: name)
        bytes.append(role?.rawValue ?? 0)
        bytes.append(count: locations.count)
        for location in locations { bytes.append(identifier: location) }
        bytes.append(bool: token != nil)
        if let token { bytes.append(hash: token) }
    }

    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> SetAccess {
        let name: Actor = try cursor.identifier(bytes)
        let role = try cursor.byte(bytes)
        guard role == 0 || AccessRole(rawValue: role) != nil else { throw .unknownKind(role) }
        return SetAccess(
            name: name,
            role: AccessRole(rawValue: role),
            locations: try cursor.locations(bytes),
            token: try cursor.bool(bytes) ? try cursor.hash(bytes) : nil
        )
    }
}

extension [UInt8] {
    mutating func append(grants: [AccessGrant]) {
        append(count: grants.count)
        for grant in grants {
            append(identifier: grant.name)
            append(grant.role.rawValue)
            append(count: grant.locations.count)
            for location in grant.locations { append(identifier: location) }
            append(count: grant.tokens.count)
            for token in grant.tokens { append(hash: token) }
        }
    }
}

extension ByteCursor {
    fileprivate mutating func locations(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> [LocationID] {
        let count = try count(ofAtLeast: 2, bytes)
        var locations: [LocationID] = []
        for _ in 0..<count { locations.append(try identifier(bytes)) }
        return locations
    }

    mutating func grants(_ bytes: RawSpan) throws(LedgerCodecError) -> [AccessGrant] {
        let count = try count(ofAtLeast: 5, bytes)
        var grants: [AccessGrant] = []
        for _ in 0..<count {
            var grant = AccessGrant(
                name: try identifier(bytes),
                role: try enumeration(bytes),
                locations: try locations(bytes),
                tokens: []
            )
            let tokens = try self.count(ofAtLeast: 32, bytes)
            for _ in 0..<tokens { grant.tokens.append(try hash(bytes)) }
            grants.append(grant)
        }
        return grants
    }
}
