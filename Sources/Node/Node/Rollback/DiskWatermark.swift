import Bytes
import Raft

/// The progress of a node's disk, in counters that decrease only if the disk is rolled back.
package struct DiskWatermark: Equatable, Sendable {
    /// The number of times that the node has started on this disk.
    var starts: UInt64 = 0
    /// A random number drawn at the last start, which tells two copies of a disk apart when their `starts` are equal.
    var startNonce: UInt64 = 0
    /// The last index that is both durable on this disk and committed, which no leader can truncate.
    var settled: LogIndex = 0

    /// Raises each counter to the value in `other`, and never lowers one.
    package mutating func advance(to other: DiskWatermark) {
        settled = max(settled, other.settled)
        if other.starts > starts { (starts, startNonce) = (other.starts, other.startNonce) }
    }

    func encode(into bytes: inout [UInt8]) {
        for number in [starts, startNonce, settled.rawValue] { bytes.appendNumber(number) }
    }
}

extension ByteReader {
    mutating func diskWatermark() -> DiskWatermark? {
        guard let starts = number(), let startNonce = number(), let settled = number(),
            max(starts, settled) <= .max >> 2
        else { return nil }
        return DiskWatermark(starts: starts, startNonce: startNonce, settled: LogIndex(settled))
    }
}

/// The watermarks that a node sends to a peer before any other message, and again when they advance.
struct WatermarksFrame: Equatable {
    var own: DiskWatermark
    /// The watermark that the sender remembers for the receiver's disk.
    var yours: DiskWatermark
    /// The sender's program version.
    var version: String
    /// The sender's HTTP URL, which is omitted for peers too old to decode it.
    var url: String?

    func encode(into bytes: inout [UInt8]) {
        own.encode(into: &bytes)
        yours.encode(into: &bytes)
        bytes.appendText(version)
        if let url { bytes.appendText(url) }
    }
}

extension WatermarksFrame {
    init?(decoding bytes: RawSpan) {
        var reader = ByteReader(bytes)
        guard let own = reader.diskWatermark(), let yours = reader.diskWatermark(),
            let version = reader.text()
        else { return nil }
        // Keep only printable ASCII, because the version is shown in terminals.
        self.init(own: own, yours: yours, version: version.filter { (" "..."~").contains($0) })
        guard !reader.isAtEnd else { return }
        url = reader.text()
        guard url != nil, reader.isAtEnd else { return nil }
    }
}
