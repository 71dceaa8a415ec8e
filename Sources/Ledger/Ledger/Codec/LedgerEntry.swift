import Bytes

/// The decoded payload of one entry of the replicated log.
public struct LedgerEntry: Equatable, Sendable {
    public enum Content: Equatable, Sendable {
        /// A client's request, with a digest of its command.
        ///
        /// The digest excludes the request id, the actor and the timestamp, so the same command always has the same
        /// digest.
        case request(Request, digest: UInt64)
        /// Only advances the ledger's time, so that overdue holds expire.
        case tick
        /// Makes every node end its database transaction at this entry, so that the nodes can be compared.
        case boundary(token: UInt64)
    }

    /// The leader's clock time when it proposed the entry, from which the rules derive the log time.
    public var stamp: LogTime
    public var content: Content
    /// Whether the entry expires only a small batch of overdue holds.
    ///
    /// The leader sets this once the cluster supports ``FeatureVersion/pacedExpiry``.
    public var pacesExpiry: Bool
    /// Whether the rules of ``FeatureVersion/storeLinks`` apply to the entry.
    ///
    /// The leader sets this once the cluster supports that feature version.
    public var usesStoreLinks: Bool

    /// Creates an entry; to have a request's digest computed, use `request(_:stamp:)` instead.
    public init(
        stamp: LogTime,
        content: Content,
        pacesExpiry: Bool = false,
        usesStoreLinks: Bool = false
    ) {
        self.stamp = stamp
        self.content = content
        self.pacesExpiry = pacesExpiry
        self.usesStoreLinks = usesStoreLinks
    }

    /// Creates the entry for a request, with the same digest that decoding the entry would compute.
    public static func request(_ request: Request, stamp: LogTime) -> LedgerEntry {
        LedgerEntry(
            stamp: stamp,
            content: .request(request, digest: request.command.payloadDigest())
        )
    }
}

/// Encodes and decodes the payload of a Raft entry in this layout.
///
/// ```
/// 0      version
/// 1      kind: 1 request, 2 tick, 3 boundary, 4 request with document snapshots;
///        5 and 6: like 1 and 4, with `movesUnchangedLines`;
///        flags: 128 `pacesExpiry`, 64 `usesStoreLinks`, 32 `skipsRecall`, 16 `handlesMeasured`
/// 2…3    group, always 0
/// 4…11   timestamp: microseconds, little-endian
/// 12…    request: id, actor, (snapshots,) command;  boundary: token;  tick: nothing
/// ```
/// A request is encoded once, by the node that receives it. The leader writes the timestamp into those bytes when it
/// proposes the entry.
extension LedgerEntry {
    fileprivate enum Layout {
        static let version: UInt8 = 1
        static let request: UInt8 = 1
        static let tick: UInt8 = 2
        static let boundary: UInt8 = 3
        static let requestWithCopies: UInt8 = 4
        static let moving: UInt8 = 5
        static let movingWithCopies: UInt8 = 6
        static let pacing: UInt8 = 128
        static let linking: UInt8 = 64
        static let skippingRecall: UInt8 = 32
        static let measuring: UInt8 = 16
        static let group: UInt16 = 0
        static let kindOffset = 1
        static let stampOffset = 4
        static let headBytes = 12

        static func kind(of submitted: Request) -> UInt8 {
            let flags =
                (submitted.skipsRecall ? skippingRecall : 0)
                | (submitted.handlesMeasured ? measuring : 0)
            if submitted.movesUnchangedLines {
                return flags | (submitted.copies.isEmpty ? moving : movingWithCopies)
            }
            return flags | (submitted.copies.isEmpty ? request : requestWithCopies)
        }
    }

    public func encode(into bytes: inout [UInt8]) {
        let start = bytes.count
        switch content {
        case .request(let request, digest: _):
            Self.encode(request, stamp: stamp, into: &bytes)
        case .tick:
            bytes.append(addingCapacity: Layout.headBytes) { $0.append(Layout.tick, stamp) }
        case .boundary(let token):
            bytes.append(addingCapacity: Layout.headBytes + FieldBytes.varint) {
                $0.append(Layout.boundary, stamp)
                $0.append(varint: token)
            }
        }
        if pacesExpiry { bytes[start + Layout.kindOffset] |= Layout.pacing }
        if usesStoreLinks { bytes[start + Layout.kindOffset] |= Layout.linking }
    }

    /// Appends the encoded entry for a request; the leader fills in the timestamp later.
    public static func encode(
        _ request: Request,
        stamp: LogTime = LogTime(microseconds: 0),
        into bytes: inout [UInt8]
    ) {
        // Capture only the fields that are used, or the closure would copy the whole request.
        bytes.append(addingCapacity: Layout.headBytes + 2 * FieldBytes.identifier) {
            [id = request.id, actor = request.actor, kind = Layout.kind(of: request)] in
            $0.append(kind, stamp)
            $0.append(identifier: id)
            $0.append(identifier: actor)
        }
        if !request.copies.isEmpty { bytes.append(copies: request.copies) }
        request.command.write(to: &bytes)
    }

    /// Writes the leader's timestamp and feature flags into an entry that is already encoded.
    /// - Precondition: An encoded entry begins at `start`.
    public static func restamp(
        _ bytes: inout [UInt8],
        at start: Int = 0,
        with stamp: LogTime,
        pacingExpiry: Bool = false,
        usingStoreLinks: Bool = false
    ) {
        precondition(
            bytes.count - start >= Layout.headBytes,
            "an encoded entry starts with a complete header"
        )
        if pacingExpiry { bytes[start + Layout.kindOffset] |= Layout.pacing }
        if usingStoreLinks { bytes[start + Layout.kindOffset] |= Layout.linking }
        for index in 0..<8 {
            bytes[start + Layout.stampOffset + index] =
                UInt8(truncatingIfNeeded: stamp.microseconds >> UInt64(8 * index))
        }
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> LedgerEntry {
        var cursor = ByteCursor()
        let version = try cursor.byte(bytes)
        guard version == Layout.version else { throw .unknownVersion(version) }
        let marked = try cursor.byte(bytes)
        let requestFlags = marked & (Layout.skippingRecall | Layout.measuring)
        let kind = marked & ~(Layout.pacing | Layout.linking | requestFlags)
        let isRequest = kind != Layout.tick && kind != Layout.boundary
        guard Layout.request...Layout.movingWithCopies ~= kind, isRequest || requestFlags == 0
        else {
            throw .unknownKind(marked)
        }
        let group = try cursor.fixed16(bytes)
        guard group == Layout.group else { throw .unknownGroup(group) }
        let stamp = LogTime(microseconds: try cursor.fixed64(bytes))
        let content: Content
        switch kind {
        case Layout.request, Layout.requestWithCopies, Layout.moving, Layout.movingWithCopies:
            let id: RequestID = try cursor.identifier(bytes)
            let actor: Actor = try cursor.identifier(bytes)
            let hasCopies = kind == Layout.requestWithCopies || kind == Layout.movingWithCopies
            let copies = hasCopies ? try cursor.copies(bytes) : []
            let start = cursor.offset
            let command = try Command.read(&cursor, bytes)
            var hash = MixHash()
            hash.add(bytes, from: start)
            var request = Request(
                id: id,
                actor: actor,
                command: command,
                copies: copies,
                movesUnchangedLines: kind >= Layout.moving
            )
            request.skipsRecall = marked & Layout.skippingRecall != 0
            request.handlesMeasured = marked & Layout.measuring != 0
            content = .request(request, digest: hash.value)
        case Layout.tick:
            content = .tick
        default:
            content = .boundary(token: try cursor.varint(bytes))
        }
        try cursor.expectEnd(bytes)
        return LedgerEntry(
            stamp: stamp,
            content: content,
            pacesExpiry: marked & Layout.pacing != 0,
            usesStoreLinks: marked & Layout.linking != 0
        )
    }
}

extension OutputSpan<UInt8> {
    /// Appends the 12-byte header of an entry.
    fileprivate mutating func append(_ kind: UInt8, _ stamp: LogTime) {
        append(LedgerEntry.Layout.version)
        append(kind)
        append(fixed16: LedgerEntry.Layout.group)
        append(fixed64: stamp.microseconds)
    }
}
