import Bytes

extension [UInt8] {
    mutating func append(grants: [AccessGrant]) {
        append(count: grants.count)
        for grant in grants {
            append(identifier: grant.name)
            append(grant.namedRole.rawValue)
            append(identifiers: grant.locations)
            append(count: grant.tokens.count)
            for token in grant.tokens { append(hash: token) }
        }
    }
}

extension ByteCursor {
    mutating func grants(_ bytes: RawSpan) throws(LedgerCodecError) -> [AccessGrant] {
        try list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            AccessGrant(
                name: try cursor.identifier(bytes),
                as: try cursor.enumeration(bytes),
                locations: try cursor.identifiers(bytes),
                tokens: try cursor.list(ofAtLeast: 32, bytes) { cursor throws(LedgerCodecError) in
                    try cursor.hash(bytes)
                }
            )
        }
    }
}
