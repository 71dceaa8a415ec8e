import Bytes
package import Raft

/// A file of consecutive committed entries, which names the cluster and the ledger that they belong to.
///
/// It is a ``CheckedRecord`` of the cluster's id, the ledger's identity unless that is ``LedgerID/legacy``, and the
/// entries in the encoding that nodes send to each other.
package struct ArchiveSegment: Equatable, Sendable {
    package let cluster: String
    package let ledger: LedgerID
    package let range: ClosedRange<LogIndex>
    /// `CLUSTER-FIRST-LAST-WRITER.LEDGER.entries`, so that no two nodes or ledgers write the same file.
    package let name: String

    private static let ending = ".entries"

    /// Nil without entries.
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

    /// Nil for any other file.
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

    /// "ARC1", or "ARC2" where the ledger's identity follows the cluster's id.
    private var magic: UInt32 { ledger == .legacy ? 0x3143_5241 : 0x3243_5241 }

    private var header: [UInt8] {
        Array((ledger == .legacy ? cluster : "\(cluster)\(ledger)").utf8)
    }

    package func encode(_ entries: [Entry]) -> [UInt8] {
        var payload = header
        for entry in entries { entry.encode(into: &payload) }
        return CheckedRecord.encode(magic, payload)
    }

    /// Nil unless the entries are whole, and are those that the file's name promises.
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
