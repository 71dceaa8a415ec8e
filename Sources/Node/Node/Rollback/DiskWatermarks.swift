import Bytes
package import Raft
import RaftLog

/// The watermarks of this node's disk and of its peers' disks, which are saved in a file to detect a rollback.
package struct DiskWatermarks: Equatable, Sendable {
    private var marks: [NodeID: DiskWatermark] = [:]
    /// Of the own disk's last starts, the present one at the end.
    private var startNonces: [UInt64] = []
    static let startNoncesMax = 1_024
    /// "MRK1".
    private static let magic: UInt32 = 0x314B_524D

    package subscript(node: NodeID) -> DiskWatermark {
        get { marks[node] ?? DiskWatermark() }
        set { marks[node] = newValue }
    }

    /// They are told and saved so often, in nanoseconds.
    package static let interval: UInt64 = 500_000_000

    package init() {}

    package mutating func countStart(of node: NodeID, startNonce: UInt64) {
        self[node].starts += 1
        self[node].startNonce = startNonce
        startNonces = startNonces.suffix(Self.startNoncesMax - 1) + [startNonce]
    }

    /// Whether the own disk, whose log ends at `last`, lacks something that a neighbour remembers of it.
    ///
    /// More starts prove nothing: a copy gets there by being started often enough. It must have had that very start.
    package func hasRolledBack(_ remembered: DiskWatermark, of node: NodeID, last: LogIndex) -> Bool
    {
        let starts = self[node].starts
        guard last >= remembered.settled, starts >= remembered.starts else { return true }
        let startNonce = startNonces.dropLast(Int(starts - remembered.starts)).last
        return startNonce != nil && startNonce != remembered.startNonce
    }

    /// Takes in what consensus has settled: here, and on a leader at its peers.
    package mutating func advance(_ raft: Status, peers: [PeerStatus]) {
        self[raft.id].advance(to: DiskWatermark(settled: min(raft.durableIndex, raft.commitIndex)))
        for peer in peers {
            self[peer.id].advance(to: DiskWatermark(settled: min(peer.match, raft.commitIndex)))
        }
    }

    /// Reads the file, and counts one more start in it.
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
                        "it is damaged; let a new node take this one's place (`estoque cluster replace`)"
                )
            }
            marks = Dictionary(found) { _, later in later }
            startNonces = found.filter { $0.0 == node && $0.1.starts > 0 }.map(\.1.startNonce)
        }
        var next = self
        next.countStart(of: node, startNonce: .random(in: .min ... .max))
        // A node starts on a full disk too; then it tells nobody of a start that it might forget.
        if (try? next.save(of: node, in: directory)) != nil { self = next }
    }

    /// The own earlier starts come first, as marks that the last one of that name overrides.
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
