import Bytes
package import Raft

/// An archive file of consecutive committed log entries, labelled with their cluster and ledger.
///
/// The file is a ``CheckedRecord`` of the cluster id, the ledger id (omitted for ``LedgerID/legacy``), and the entries
/// in the encoding that nodes send to each other.
package struct ArchiveSegment: Equatable, Sendable {
    package let cluster: String
    package let ledger: LedgerID
    package let range: ClosedRange<LogIndex>
    /// The file name, `CLUSTER-FIRST-LAST-WRITER.LEDGER.entries`, which no other node or ledger would choose.
    package let name: String

    private static let ending = ".entries"

    /// Fails if `entries` is empty.
    package init?(of entries: [Entry], cluster: String, ledger: LedgerID, node: NodeID) {
        guard let first = entries.first, let last = entries.last else { return nil }
        self.cluster = cluster
        self.ledger = ledger
        range = first.index...last.index
        let numbers = [first, last].map { "\($0.index.rawValue)" }
            .map { String(repeating: "0", count: 20 - $0.count) + $0 }
        let writer = String(node.name.map { $0.isLetter || $0.isNumber ? $0 : "_" })
        name =
            ([cluster] + numbers + [writer]).joined(separator: "-")
            + (ledger == .legacy ? "" : ".\(ledger)") + Self.ending
    }

    /// Parses a file name, and fails if it isn't the name of an archive segment.
    package init?(name: String) {
        let parts = name.split(separator: "-")
        guard name.hasSuffix(Self.ending), parts.count == 4, let first = UInt64(parts[1]),
            let last = UInt64(parts[2]), 0 < first, first <= last, last <= .max >> 2
        else { return nil }
        cluster = String(parts[0])
        let suffixes = parts[3].split(separator: ".").dropFirst().dropLast()
        ledger = suffixes.first.flatMap { LedgerID($0) } ?? .legacy
        range = LogIndex(first)...LogIndex(last)
        self.name = name
    }

    /// The magic number is "ARC1", or "ARC2" if the header has a ledger id after the cluster id.
    private var magic: UInt32 { ledger == .legacy ? 0x3143_5241 : 0x3243_5241 }

    private var header: [UInt8] {
        Array((ledger == .legacy ? cluster : "\(cluster)\(ledger)").utf8)
    }

    package func encode(_ entries: [Entry]) -> [UInt8] {
        var payload = header
        for entry in entries { entry.encode(into: &payload) }
        return CheckedRecord.encode(magic, payload)
    }

    /// Returns nil if the file is damaged, or if its entries don't match the range in its name.
    package func decode(_ bytes: [UInt8]) -> [Entry]? {
        guard let payload = CheckedRecord.decode(magic, bytes), payload.starts(with: header)
        else { return nil }
        var cursor = ByteCursor(offset: header.count)
        var entries: [Entry] = []
        while cursor.offset < payload.count {
            guard let entry = try? Entry(decoding: payload.span.bytes, at: &cursor),
                entry.index == range.lowerBound.advanced(by: entries.count)
            else { return nil }
            entries.append(entry)
        }
        return entries.last?.index == range.upperBound ? entries : nil
    }
}
