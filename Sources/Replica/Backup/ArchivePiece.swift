import Bytes
package import Raft

/// Committed entries that follow each other, in a file that says whose they are.
///
/// A ``CheckedRecord`` of the cluster's id and the entries, as nodes send them to each other.
package struct ArchivePiece: Equatable, Sendable {
    package let cluster: String
    package let range: ClosedRange<LogIndex>
    /// `CLUSTER-FIRST-LAST-WRITER.entries`: nodes that share a directory never write the same file.
    package let name: String

    /// "ARC1".
    private static let magic: UInt32 = 0x3143_5241
    private static let ending = ".entries"

    /// Nil without entries.
    package init?(of entries: [Entry], cluster: String, node: NodeID) {
        guard let first = entries.first, let last = entries.last else { return nil }
        self.cluster = cluster
        range = first.index...last.index
        let numbers = [first, last].map { "\($0.index.rawValue)" }
            .map { String(repeating: "0", count: 20 - $0.count) + $0 }
        let writer = String(node.name.map { $0.isLetter || $0.isNumber ? $0 : "_" })
        name = ([cluster] + numbers + [writer]).joined(separator: "-") + Self.ending
    }

    /// Nil for any other file.
    package init?(name: String) {
        let parts = name.split(separator: "-")
        guard name.hasSuffix(Self.ending), parts.count == 4, let first = UInt64(parts[1]),
            let last = UInt64(parts[2]), 0 < first, first <= last, last <= .max >> 2
        else { return nil }
        cluster = String(parts[0])
        range = LogIndex(first)...LogIndex(last)
        self.name = name
    }

    package func encode(_ entries: [Entry]) -> [UInt8] {
        var payload = Array(cluster.utf8)
        for entry in entries { entry.encode(into: &payload) }
        return CheckedRecord.encode(Self.magic, payload)
    }

    /// Nil unless they are whole, and those that the name says.
    package func decode(_ bytes: [UInt8]) -> [Entry]? {
        guard let payload = CheckedRecord.decode(Self.magic, bytes),
            payload.starts(with: cluster.utf8)
        else { return nil }
        var cursor = ByteCursor(offset: cluster.utf8.count)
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
