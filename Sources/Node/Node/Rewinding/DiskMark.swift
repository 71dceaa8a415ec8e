import Bytes
import Raft
import Replica

/// How far a node's disk has come, in measures that never fall unless the disk goes back in time.
package struct DiskMark: Equatable, Sendable {
    /// How often the node has started on it.
    var starts: UInt64 = 0
    /// Drawn at the last start: a copy that is started counts as its original did, and draws another.
    var lot: UInt64 = 0
    /// Durable in its log, and committed: no leader cuts that off.
    var settled: LogIndex = 0

    /// Takes what is further in another mark, and nothing that is behind.
    package mutating func advance(to other: DiskMark) {
        settled = max(settled, other.settled)
        if other.starts > starts { (starts, lot) = (other.starts, other.lot) }
    }

    func encode(into bytes: inout [UInt8]) {
        for number in [starts, lot, settled.rawValue] { bytes.appendNumber(number) }
    }
}

extension ByteReader {
    mutating func diskMark() -> DiskMark? {
        guard let starts = number(), let lot = number(), let settled = number(),
            max(starts, settled) <= .max >> 2
        else { return nil }
        return DiskMark(starts: starts, lot: lot, settled: LogIndex(settled))
    }
}

/// What a node says to another before anything else, and again as it gets on.
struct MarksFrame: Equatable {
    var own: DiskMark
    /// What it remembers of the other.
    var yours: DiskMark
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

extension MarksFrame {
    init?(decoding bytes: RawSpan) {
        var reader = ByteReader(bytes)
        guard let own = reader.diskMark(), let yours = reader.diskMark(),
            let version = reader.text()
        else { return nil }
        // It is shown in terminals.
        self.init(own: own, yours: yours, version: version.filter { (" "..."~").contains($0) })
        guard !reader.isAtEnd else { return }
        url = reader.text()
        guard url != nil, reader.isAtEnd else { return nil }
    }
}
