import AgentCore
import Ledger
import RaftLog

/// A file beside the agent's database that records the last committed fact.
///
/// SQLite silently ends a write-ahead log at the first damaged frame, although tills may have receipts for later
/// facts. The watermark detects that loss. It is written after each commit and never synced, so after a power cut it
/// may be behind the database, but never ahead of it.
struct FactWatermark: Sendable {
    private let file: any LogFile

    /// Opens the watermark of a database, or returns nil if the file can't be opened or created, as on a full disk.
    init?(beside database: String) {
        let path = database + "-facts"
        guard let file = try? PosixFileSystem().open(path, create: true) else { return nil }
        self.file = file
    }

    /// Records the head's last fact.
    func note(_ head: AgentHead) {
        let digits = String(head.sequence)
        let number = String(repeating: "0", count: 20 - digits.utf8.count) + digits
        let line = Array("\(number) \(head.instance)\n".utf8)
        // A failed write is ignored, because without the watermark the ledger still detects a loss later.
        try? file.write(line.span.bytes, at: 0)
    }

    /// Returns the recorded last fact of the head's database, or 0 if the watermark is missing or another database's.
    func sequence(of head: AgentHead) -> UInt64 {
        guard let bytes = try? file.read(at: 0, count: 128) else { return 0 }
        let parts = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        guard parts.count >= 2, parts[1] == head.instance.text else { return 0 }
        return UInt64(parts[0]) ?? 0
    }
}
