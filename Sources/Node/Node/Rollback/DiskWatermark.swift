import Bytes
import Raft

/// The progress of a node's disk, in counters that decrease only if the disk is rolled back.
package struct DiskWatermark: Equatable, Sendable {
    /// How often the node has started on it.
    var starts: UInt64 = 0
    /// Drawn at the last start: a copy that is started counts as its original did, and draws another.
    var startNonce: UInt64 = 0
    /// Durable in its log, and committed: no leader cuts that off.
    var settled: LogIndex = 0

    /// Takes what is further in another mark, and nothing that is behind.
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
    /// What it remembers of the other.
    var yours: DiskWatermark
    /// Of its program.
    var version: String
    /// Where it serves HTTP; left out for peers that wouldn't read it.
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
        // It is shown in terminals.
        self.init(own: own, yours: yours, version: version.filter { (" "..."~").contains($0) })
        guard !reader.isAtEnd else { return }
        url = reader.text()
        guard url != nil, reader.isAtEnd else { return nil }
    }
}
