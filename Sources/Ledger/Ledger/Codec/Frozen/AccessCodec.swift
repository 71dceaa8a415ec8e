import Bytes

extension [UInt8] {
    mutating func append(grants: [AccessGrant]) {
        append(count: grants.count)
        for grant in grants {
            append(identifier: grant.name)
            append(grant.namedRole.rawValue)
            append(count: grant.locations.count)
            for location in grant.locations { append(identifier: location) }
            append(count: grant.tokens.count)
            for token in grant.tokens { append(hash: token) }
        }
    }
}

extension ByteCursor {
    mutating func grants(_ bytes: RawSpan) throws(LedgerCodecError) -> [AccessGrant] {
        let count = try count(ofAtLeast: 5, bytes)
        var grants: [AccessGrant] = []
        for _ in 0..<count {
            var grant = AccessGrant(
                name: try identifier(bytes),
                as: try enumeration(bytes),
                locations: try identifiers(bytes),
                tokens: []
            )
            let tokens = try self.count(ofAtLeast: 32, bytes)
            for _ in 0..<tokens { grant.tokens.append(try hash(bytes)) }
            grants.append(grant)
        }
        return grants
    }
}
