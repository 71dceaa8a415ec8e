public import Bytes

/// The binary encoding of a `Configuration`.
///
/// It has a version byte, five lists of node names (each a count, then length-prefixed names), the addresses, and the
/// joining node with the voter that it replaces. Version 3 adds the feature version (`level`) after the version byte.
/// Feature version 0 is written as version 2, which releases without feature versions can read.
///
/// The ledger's identity is written among the retired names, as `ledger=` and its digits. Releases that know no
/// identities preserve that list, so the identity survives their membership changes, snapshots and backups.
extension Configuration {
    private static let codecVersion: UInt8 = 2
    private static let leveledVersion: UInt8 = 3
    private static let ledgerPrefix = "ledger="

    private var retiredAndLedger: [NodeID] {
        guard ledger != .legacy, let name = NodeID("\(Self.ledgerPrefix)\(ledger)") else {
            return retired
        }
        return Self.normalised(retired + [name])
    }

    /// Removes the ledger's identity from a list of retired names, and returns it.
    private static func removeLedger(from names: inout [NodeID]) -> LedgerID {
        for (index, id) in names.enumerated() where id.name.starts(with: ledgerPrefix) {
            guard let ledger = LedgerID(id.name.dropFirst(ledgerPrefix.count)), ledger != .legacy
            else { continue }
            names.remove(at: index)
            return ledger
        }
        return .legacy
    }

    /// Appends the configuration's encoding, which is the payload of a configuration entry.
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(level == 0 ? Self.codecVersion : Self.leveledVersion)
        if level > 0 { bytes.append(level) }
        for list in [voters, outgoing, learners, learnersNext, retiredAndLedger] {
            bytes.appendInteger(UInt16(list.count))
            for id in list { id.encode(into: &bytes) }
        }
        bytes.appendInteger(UInt16(addresses.count))
        for address in addresses {
            address.id.encode(into: &bytes)
            bytes.append(UInt8(address.text.utf8.count))
            bytes.append(contentsOf: address.text.utf8)
        }
        bytes.appendFlag(joining != nil)
        guard let joining else { return }
        joining.node.encode(into: &bytes)
        bytes.appendFlag(joining.replacing != nil)
        joining.replacing?.encode(into: &bytes)
    }

    public var encoded: [UInt8] {
        var bytes: [UInt8] = []
        encode(into: &bytes)
        return bytes
    }

    /// Decodes a configuration at the cursor, and advances the cursor past it.
    ///
    /// Throws `CodecError` for any input that `encode(into:)` would not write, or that exceeds `limits`.
    public init(
        decoding bytes: RawSpan,
        at cursor: inout ByteCursor,
        limits: CodecLimits = CodecLimits()
    ) throws(CodecError) {
        let start = cursor.offset
        let version = try cursor.byte(bytes)
        guard version == Self.codecVersion || version == Self.leveledVersion else {
            throw .unknownVersion(version)
        }
        let level = version == Self.leveledVersion ? try cursor.byte(bytes) : 0
        guard level > 0 || version == Self.codecVersion else { throw .badConfiguration(at: start) }
        let members = limits.membersMax
        let voters = try Self.list(from: bytes, at: &cursor, countMax: members)
        let outgoing = try Self.list(from: bytes, at: &cursor, countMax: members)
        let learners = try Self.list(from: bytes, at: &cursor, countMax: members)
        let learnersNext = try Self.list(from: bytes, at: &cursor, countMax: members)
        var retired = try Self.list(from: bytes, at: &cursor, countMax: limits.retiredMax + 1)
        let ledger = Self.removeLedger(from: &retired)
        guard retired.count <= limits.retiredMax else {
            throw .limitExceeded(.members, found: retired.count)
        }
        let addresses = try Self.addresses(from: bytes, at: &cursor, countMax: 3 * members)
        let joining = try Self.joining(from: bytes, at: &cursor)
        guard
            let configuration = Configuration(
                voters: voters,
                outgoing: outgoing,
                learners: learners,
                learnersNext: learnersNext,
                joining: joining,
                retired: retired,
                addresses: addresses,
                level: level,
                ledger: ledger
            )
        else { throw .badConfiguration(at: start) }
        self = configuration
    }

    /// Decodes a configuration entry's payload, which must have no trailing bytes.
    ///
    /// Throws `CodecError` for any input that `encode(into:)` would not write, or that exceeds `limits`.
    public init(
        payload: [UInt8],
        limits: CodecLimits = CodecLimits()
    ) throws(CodecError) {
        var cursor = ByteCursor()
        try self.init(decoding: payload.span.bytes, at: &cursor, limits: limits)
        try cursor.expectEnd(payload.span.bytes)
    }

    /// Reads one list of node names, which must be strictly ascending so that a configuration has only one encoding.
    private static func list(
        from bytes: RawSpan,
        at cursor: inout ByteCursor,
        countMax: Int
    ) throws(CodecError) -> [NodeID] {
        let start = cursor.offset
        let count = try cursor.readCount(from: bytes, countMax: countMax)
        var ids: [NodeID] = []
        for _ in 0..<count {
            let id = try NodeID(decoding: bytes, at: &cursor)
            if let last = ids.last, last >= id { throw .badConfiguration(at: start) }
            ids.append(id)
        }
        return ids
    }
}

extension Configuration {
    private static func addresses(
        from bytes: RawSpan,
        at cursor: inout ByteCursor,
        countMax: Int
    ) throws(CodecError) -> [MemberAddress] {
        let start = cursor.offset
        var addresses: [MemberAddress] = []
        for _ in 0..<(try cursor.readCount(from: bytes, countMax: countMax)) {
            let id = try NodeID(decoding: bytes, at: &cursor)
            let count = Int(try cursor.byte(bytes))
            let text = String(decoding: try cursor.readBytes(count, from: bytes), as: UTF8.self)
            guard let address = MemberAddress(id: id, text: text),
                addresses.last.map({ $0.id < id }) ?? true
            else { throw .badConfiguration(at: start) }
            addresses.append(address)
        }
        return addresses
    }

    private static func joining(
        from bytes: RawSpan,
        at cursor: inout ByteCursor
    ) throws(CodecError) -> Joining? {
        guard try cursor.readFlag(from: bytes) else { return nil }
        let node = try NodeID(decoding: bytes, at: &cursor)
        let isReplacing = try cursor.readFlag(from: bytes)
        return Joining(
            node: node,
            replacing: isReplacing ? try NodeID(decoding: bytes, at: &cursor) : nil
        )
    }
}

extension ByteCursor {
    fileprivate mutating func readCount(
        from bytes: RawSpan,
        countMax: Int
    ) throws(CodecError) -> Int {
        let low = try byte(bytes)
        let count = Int(low) | Int(try byte(bytes)) << 8
        guard count <= countMax else { throw .limitExceeded(.members, found: count) }
        return count
    }
}

extension NodeID {
    func encode(into bytes: inout [UInt8]) {
        bytes.append(UInt8(name.utf8.count))
        bytes.append(contentsOf: name.utf8)
    }

    init(decoding bytes: RawSpan, at cursor: inout ByteCursor) throws(CodecError) {
        let start = cursor.offset
        let count = Int(try cursor.byte(bytes))
        guard count <= Self.byteCountMax else { throw .badNodeID(at: start) }
        let name = try cursor.readBytes(count, from: bytes)
        guard let id = NodeID(String(decoding: name, as: UTF8.self)) else {
            throw .badNodeID(at: start)
        }
        self = id
    }
}
