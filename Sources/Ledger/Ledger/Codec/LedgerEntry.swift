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
    /// The version whose rules apply to the entry, which the leader sets to the cluster's feature version.
    ///
    /// A replay of an old entry must give the answer that it gave, so a changed rule applies only from its version on.
    public var featureVersion: FeatureVersion

    /// Creates an entry; to have a request's digest computed, use `request(_:stamp:)` instead.
    public init(stamp: LogTime, content: Content, featureVersion: FeatureVersion = .first) {
        self.stamp = stamp
        self.content = content
        self.featureVersion = featureVersion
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
///        flags: 128 feature version 8 or 9, 64 feature version 9, 32 `skipsRecall`, 16 `handlesMeasured`
/// 2      the feature version from 10 on; otherwise 0
/// 3      always 0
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
        static let kindOffset = 1
        static let featureVersionOffset = 2
        static let stampOffset = 4
        static let headBytes = 12

        /// Returns the flags of the kind and the number that together store a feature version.
        ///
        /// The versions before ``FeatureVersion/pacedExpiry`` have the same rules, so they are all stored as the first.
        static func marks(of version: FeatureVersion) -> (flags: UInt8, number: UInt8) {
            if version > .thirdRelease { return (0, version.rawValue) }
            return (
                version == .thirdRelease ? pacing | linking : version == .pacedExpiry ? pacing : 0,
                0
            )
        }

        static func featureVersion(
            flags: UInt8,
            number: UInt8
        ) throws(LedgerCodecError) -> FeatureVersion {
            let flagged: FeatureVersion =
                flags & linking != 0 ? .thirdRelease : flags & pacing != 0 ? .pacedExpiry : .first
            guard let version = number == 0 ? flagged : FeatureVersion(rawValue: number) else {
                throw .unknownVersion(number)
            }
            guard marks(of: version) == (flags, number) else { throw .notCanonical }
            return version
        }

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
        Self.restamp(&bytes, at: start, with: stamp, featureVersion: featureVersion)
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

    /// Writes the leader's timestamp and the feature version into an entry that is already encoded.
    /// - Precondition: An encoded entry begins at `start`.
    public static func restamp(
        _ bytes: inout [UInt8],
        at start: Int = 0,
        with stamp: LogTime,
        featureVersion: FeatureVersion = .first
    ) {
        precondition(
            bytes.count - start >= Layout.headBytes,
            "an encoded entry starts with a complete header"
        )
        let (flags, number) = Layout.marks(of: featureVersion)
        bytes[start + Layout.kindOffset] &= ~(Layout.pacing | Layout.linking)
        bytes[start + Layout.kindOffset] |= flags
        bytes[start + Layout.featureVersionOffset] = number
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
        let featureVersion = try Layout.featureVersion(
            flags: marked & (Layout.pacing | Layout.linking),
            number: try cursor.byte(bytes)
        )
        guard try cursor.byte(bytes) == 0 else { throw .outOfRange }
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
            var request = Request(id: id, actor: actor, command: command)
            request.copies = copies
            request.movesUnchangedLines = kind >= Layout.moving
            request.skipsRecall = marked & Layout.skippingRecall != 0
            request.handlesMeasured = marked & Layout.measuring != 0
            content = .request(request, digest: hash.value)
        case Layout.tick:
            content = .tick
        default:
            content = .boundary(token: try cursor.varint(bytes))
        }
        try cursor.expectEnd(bytes)
        return LedgerEntry(stamp: stamp, content: content, featureVersion: featureVersion)
    }
}

extension OutputSpan<UInt8> {
    /// Appends the 12-byte header of an entry.
    fileprivate mutating func append(_ kind: UInt8, _ stamp: LogTime) {
        append(LedgerEntry.Layout.version)
        append(kind)
        append(fixed16: 0)
        append(fixed64: stamp.microseconds)
    }
}
