import Raft

/// A message between nodes that is not part of Raft itself.
public enum PeerMessage: Equatable, Sendable {
    /// A client's command that a follower forwards to the leader; it is never forwarded a second time.
    case forward(id: UInt64, entry: [UInt8])
    /// The leader's result for a forwarded command.
    case forwardReply(id: UInt64, ForwardResult)
    /// Requests a read index: the index that the sender must apply to include every write acknowledged so far.
    case readIndexQuery(id: UInt64)
    /// The read index that the leader confirmed with a quorum, or nil if it could not confirm one.
    case readIndexReply(id: UInt64, index: LogIndex?)
    /// An admin request that a follower forwards to the leader; it is never forwarded a second time.
    case admin(id: UInt64, AdminRequest)
    case adminReply(id: UInt64, AdminResult)
    /// Requests the chunk at `offset` of the snapshot that was offered at this position.
    case snapshotRequest(LogPosition, offset: UInt64)
    /// One chunk of the snapshot at this position.
    case snapshotChunk(LogPosition, SnapshotChunk)
    /// The sender has deleted the requested snapshot.
    case snapshotGone(LogPosition)
    /// Requests the receiver's wall-clock time.
    case clockQuery(id: UInt64)
    /// The sender's wall-clock time, in microseconds since the Unix epoch.
    case clockReply(id: UInt64, wallMicroseconds: UInt64)
    /// The sender's database is damaged, and it needs a snapshot that includes at least this index.
    case snapshotWanted(atLeast: LogIndex)

    /// The peer protocol versions that this release supports; two nodes use the highest that both support.
    ///
    /// A release speaks its own version and that of the release before it, which is all that a rolling upgrade needs.
    public static let versions: ClosedRange<UInt16> = 15...16
}

/// One chunk of a snapshot that is being transferred.
public struct SnapshotChunk: Equatable, Sendable {
    /// The byte offset of this chunk within the snapshot.
    public var offset: UInt64
    /// The size of the whole snapshot.
    public var totalBytes: UInt64
    /// The checksum of the whole snapshot, which the drivers compute and verify.
    public var totalChecksum: UInt64
    /// The checksum of this chunk's bytes.
    public var checksum: UInt32
    public var bytes: [UInt8]

    public init(
        offset: UInt64,
        totalBytes: UInt64,
        totalChecksum: UInt64,
        checksum: UInt32,
        bytes: [UInt8]
    ) {
        self.offset = offset
        self.totalBytes = totalBytes
        self.totalChecksum = totalChecksum
        self.checksum = checksum
        self.bytes = bytes
    }

    /// The offset just past this chunk's last byte.
    public var end: UInt64 { offset + UInt64(bytes.count) }
}

/// The leader's result for a command that a follower forwarded.
public enum ForwardResult: Equatable, Sendable {
    /// The state machine's encoded output.
    case answered([UInt8])
    /// The entry was applied at this index, and has no output.
    case applied(LogIndex)
    /// The output is too long to send, and a node that has applied this entry can look it up by the key.
    case remembered(key: String, at: LogIndex)
    case noLeader
    case overloaded
    case unknown
}

/// The reason why bytes from a peer are not a valid ``PeerMessage``.
public enum PeerMessageError: Error, Equatable {
    case truncated
    case unknownKind(UInt8)
    case trailingBytes
    /// A field has an impossible value.
    case badField
}

/// The encoding of a `PeerMessage`: a kind byte, an 8-byte id, then the kind's own fields, with little-endian integers.
extension PeerMessage {
    public func encode(into bytes: inout [UInt8]) {
        switch self {
        case .forward(let id, let entry):
            Self.header(1, id, into: &bytes)
            bytes.append(contentsOf: entry)
        case .forwardReply(let id, let result):
            Self.header(2, id, into: &bytes)
            switch result {
            case .answered(let answer):
                bytes.append(0)
                bytes.append(contentsOf: answer)
            case .noLeader: bytes.append(1)
            case .overloaded: bytes.append(2)
            case .unknown: bytes.append(3)
            case .applied(let index):
                bytes.append(4)
                Self.append(index.rawValue, into: &bytes)
            case .remembered(let key, let index):
                bytes.append(5)
                Self.append(index.rawValue, into: &bytes)
                bytes.append(contentsOf: key.utf8)
            }
        case .readIndexQuery(let id):
            Self.header(3, id, into: &bytes)
        case .readIndexReply(let id, let index):
            Self.header(4, id, into: &bytes)
            // 0 stands for nil. No read index is 0, because a leader commits an entry before it confirms any read.
            Self.append(index?.rawValue ?? 0, into: &bytes)
        case .admin(let id, let request):
            Self.header(5, id, into: &bytes)
            request.encode(into: &bytes)
        case .adminReply(let id, let result):
            Self.header(6, id, into: &bytes)
            result.encode(into: &bytes)
        case .snapshotRequest(let position, let offset):
            Self.header(7, position, into: &bytes)
            Self.append(offset, into: &bytes)
        case .snapshotChunk(let position, let chunk):
            Self.header(8, position, into: &bytes)
            Self.append(chunk.offset, into: &bytes)
            Self.append(chunk.totalBytes, into: &bytes)
            Self.append(chunk.totalChecksum, into: &bytes)
            Self.append(UInt64(chunk.checksum), into: &bytes)
            bytes.append(contentsOf: chunk.bytes)
        case .snapshotGone(let position):
            Self.header(9, position, into: &bytes)
        case .snapshotWanted(let index):
            Self.header(12, index.rawValue, into: &bytes)
        case .clockQuery(let id):
            Self.header(10, id, into: &bytes)
        case .clockReply(let id, let wallMicroseconds):
            Self.header(11, id, into: &bytes)
            Self.append(wallMicroseconds, into: &bytes)
        }
    }

    public init(decoding bytes: RawSpan) throws(PeerMessageError) {
        guard bytes.byteCount >= Self.headBytes else { throw .truncated }
        let id = Self.integer(bytes, at: 1)
        let body = bytes.extracting(Self.headBytes...)
        let kind = bytes.unsafeLoad(fromByteOffset: 0, as: UInt8.self)
        switch kind {
        case 1:
            self = .forward(id: id, entry: Self.copy(body))
        case 2:
            self = .forwardReply(id: id, try ForwardResult(decoding: body))
        case 3:
            guard body.isEmpty else { throw .trailingBytes }
            self = .readIndexQuery(id: id)
        case 4:
            guard body.byteCount >= 8 else { throw .truncated }
            guard body.byteCount == 8 else { throw .trailingBytes }
            let index = Self.integer(body, at: 0)
            self = .readIndexReply(id: id, index: index == 0 ? nil : LogIndex(index))
        case 5:
            guard let request = AdminRequest(decoding: body) else { throw .badField }
            self = .admin(id: id, request)
        case 6:
            guard let result = AdminResult(decoding: body) else { throw .badField }
            self = .adminReply(id: id, result)
        case 7...9:
            try self.init(snapshot: kind, id, body)
        case 10:
            guard body.isEmpty else { throw .trailingBytes }
            self = .clockQuery(id: id)
        case 11:
            guard body.byteCount >= 8 else { throw .truncated }
            guard body.byteCount == 8 else { throw .trailingBytes }
            self = .clockReply(id: id, wallMicroseconds: Self.integer(body, at: 0))
        case 12:
            guard body.isEmpty else { throw .trailingBytes }
            guard id <= .max >> 2 else { throw .badField }
            self = .snapshotWanted(atLeast: LogIndex(id))
        default:
            throw .unknownKind(kind)
        }
    }

    /// Decodes a snapshot message, whose id field holds the position's index and whose body starts with its term.
    private init(
        snapshot kind: UInt8,
        _ index: UInt64,
        _ body: RawSpan
    ) throws(PeerMessageError) {
        let numbers = kind == 8 ? 5 : kind == 7 ? 2 : 1
        guard body.byteCount >= 8 * numbers else { throw .truncated }
        guard kind == 8 || body.byteCount == 8 * numbers else { throw .trailingBytes }
        var fields: [UInt64] = []
        for slot in 0..<numbers { fields.append(Self.integer(body, at: 8 * slot)) }
        guard index <= .max >> 2, fields[0] <= .max >> 2 else { throw .badField }
        let position = LogPosition(index: LogIndex(index), term: Term(fields[0]))
        switch kind {
        case 7:
            self = .snapshotRequest(position, offset: fields[1])
        case 8:
            let tail = body.extracting((8 * numbers)...)
            let chunk = SnapshotChunk(
                offset: fields[1],
                totalBytes: fields[2],
                totalChecksum: fields[3],
                checksum: UInt32(truncatingIfNeeded: fields[4]),
                bytes: Self.copy(tail)
            )
            // The chunk must lie within the snapshot, so that later arithmetic on offsets can't overflow.
            guard chunk.totalBytes <= .max >> 2, chunk.offset <= chunk.totalBytes,
                UInt64(chunk.bytes.count) <= chunk.totalBytes - chunk.offset
            else { throw .badField }
            self = .snapshotChunk(position, chunk)
        default:
            self = .snapshotGone(position)
        }
    }

    private static let headBytes = 9

    private static func header(
        _ kind: UInt8,
        _ position: LogPosition,
        into bytes: inout [UInt8]
    ) {
        header(kind, position.index.rawValue, into: &bytes)
        append(position.term.rawValue, into: &bytes)
    }

    private static func header(_ kind: UInt8, _ id: UInt64, into bytes: inout [UInt8]) {
        bytes.append(kind)
        append(id, into: &bytes)
    }

    private static func append(_ value: UInt64, into bytes: inout [UInt8]) {
        for shift in stride(from: UInt64(0), to: 64, by: 8) {
            bytes.append(UInt8(truncatingIfNeeded: value >> shift))
        }
    }

    fileprivate static func integer(_ bytes: RawSpan, at offset: Int) -> UInt64 {
        bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian
    }

    fileprivate static func copy(_ bytes: RawSpan) -> [UInt8] {
        bytes.withUnsafeBytes { Array($0) }
    }
}

extension ForwardResult {
    fileprivate init(decoding bytes: RawSpan) throws(PeerMessageError) {
        guard bytes.byteCount >= 1 else { throw .truncated }
        let kind = bytes.unsafeLoad(fromByteOffset: 0, as: UInt8.self)
        if kind == 0 {
            self = .answered(PeerMessage.copy(bytes.extracting(1...)))
            return
        }
        if kind == 4 {
            guard bytes.byteCount == 9 else { throw .truncated }
            self = .applied(LogIndex(PeerMessage.integer(bytes, at: 1)))
            return
        }
        if kind == 5 {
            guard bytes.byteCount > 9 else { throw .truncated }
            guard
                let key = String(
                    validating: PeerMessage.copy(bytes.extracting(9...)),
                    as: UTF8.self
                )
            else { throw .badField }
            self = .remembered(key: key, at: LogIndex(PeerMessage.integer(bytes, at: 1)))
            return
        }
        guard bytes.byteCount == 1 else { throw .trailingBytes }
        switch kind {
        case 1: self = .noLeader
        case 2: self = .overloaded
        case 3: self = .unknown
        default: throw .unknownKind(kind)
        }
    }
}
