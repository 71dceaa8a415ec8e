import Bytes
package import Raft
import RaftLog

/// The watermarks of this node's disk and of its peers' disks, which are saved in a file to detect a rollback.
package struct DiskWatermarks: Equatable, Sendable {
    private var marks: [NodeID: DiskWatermark] = [:]
    /// The nonces of this node's most recent starts, ending with the current one.
    private var startNonces: [UInt64] = []
    static let startNoncesMax = 1_024
    /// The file's magic number, "MRK1".
    private static let magic: UInt32 = 0x314B_524D

    package subscript(node: NodeID) -> DiskWatermark {
        get { marks[node] ?? DiskWatermark() }
        set { marks[node] = newValue }
    }

    /// The interval, in nanoseconds, at which changed watermarks are sent to peers and saved.
    package static let interval: UInt64 = 500_000_000

    package init() {}

    package mutating func countStart(of node: NodeID, startNonce: UInt64) {
        self[node].starts += 1
        self[node].startNonce = startNonce
        startNonces = startNonces.suffix(Self.startNoncesMax - 1) + [startNonce]
    }

    /// Returns whether this node's disk, whose log ends at `last`, is older than the watermark that a peer remembers.
    ///
    /// A higher start count proves nothing, because an old copy can be restarted until it catches up. So the nonce of
    /// the remembered start must match too.
    package func hasRolledBack(_ remembered: DiskWatermark, of node: NodeID, last: LogIndex) -> Bool
    {
        let starts = self[node].starts
        guard last >= remembered.settled, starts >= remembered.starts else { return true }
        let startNonce = startNonces.dropLast(Int(starts - remembered.starts)).last
        return startNonce != nil && startNonce != remembered.startNonce
    }

    /// Advances this node's watermark, and on a leader also its peers' watermarks, to the committed, durable index.
    package mutating func advance(_ raft: Status, peers: [PeerStatus]) {
        self[raft.id].advance(to: DiskWatermark(settled: min(raft.durableIndex, raft.commitIndex)))
        for peer in peers {
            self[peer.id].advance(to: DiskWatermark(settled: min(peer.match, raft.commitIndex)))
        }
    }

    /// Loads the watermarks file, and records one more start in it.
    init(starting node: NodeID, in directory: DataDirectory) throws(NodeStartError) {
        let (fileSystem, path) = (PosixFileSystem(), directory.marks)
        let bytes: [UInt8]?
        do {
            bytes = try fileSystem.exists(path) ? fileSystem.contents(of: path) : nil
        } catch {
            throw .dataDirectory(path: path, reason: "\(error)")
        }
        if let bytes {
            guard let found = Self.decode(bytes) else {
                throw .dataDirectory(
                    path: path,
                    reason:
                        "it is damaged; replace this node with a new one (`estoque cluster replace`)"
                )
            }
            marks = Dictionary(found) { _, later in later }
            startNonces = found.filter { $0.0 == node && $0.1.starts > 0 }.map(\.1.startNonce)
        }
        var next = self
        next.countStart(of: node, startNonce: .random(in: .min ... .max))
        // A node must start even on a full disk. If the start can't be saved, don't count it, so peers never see it.
        if (try? next.save(of: node, in: directory)) != nil { self = next }
    }

    /// Saves the watermarks; this node's earlier starts are written first, as records that its current one overrides.
    func save(of own: NodeID, in directory: DataDirectory) throws(FileSystemError) {
        var payload: [UInt8] = []
        for (index, startNonce) in startNonces.dropLast().enumerated() {
            payload.appendText(own.name)
            DiskWatermark(
                starts: self[own].starts - UInt64(startNonces.count - 1 - index),
                startNonce: startNonce
            )
            .encode(into: &payload)
        }
        for (node, mark) in marks {
            payload.appendText(node.name)
            mark.encode(into: &payload)
        }
        let bytes = CheckedRecord.encode(Self.magic, payload)
        try PosixFileSystem().replace(directory.marks, in: directory.path, with: bytes)
    }

    private static func decode(_ bytes: [UInt8]) -> [(NodeID, DiskWatermark)]? {
        guard let payload = CheckedRecord.decode(magic, bytes) else { return nil }
        var reader = ByteReader(payload.span.bytes)
        var marks: [(NodeID, DiskWatermark)] = []
        while !reader.isAtEnd {
            guard let node = reader.text().flatMap({ NodeID($0) }),
                let mark = reader.diskWatermark()
            else { return nil }
            marks.append((node, mark))
        }
        return marks
    }
}
