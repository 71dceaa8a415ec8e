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

    /// The mark of a database; nil where it has none yet and there is no room for one.
    init?(beside database: String) {
        let path = database + "-facts"
        guard let file = try? PosixFileSystem().open(path, create: true) else { return nil }
        self.file = file
    }

    /// Notes how far a head has come.
    func note(_ head: AgentHead) {
        let digits = String(head.sequence)
        let number = String(repeating: "0", count: 20 - digits.utf8.count) + digits
        let line = Array("\(number) \(head.instance)\n".utf8)
        // Without it a loss would be told later, by the ledger; nothing is refused for that.
        try? file.write(line.span.bytes, at: 0)
    }

    /// The last fact of a database that is known to have been written; 0: nothing is known of it.
    func sequence(of head: AgentHead) -> UInt64 {
        guard let bytes = try? file.read(at: 0, count: 128) else { return 0 }
        let parts = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        guard parts.count >= 2, parts[1] == head.instance.text else { return 0 }
        return UInt64(parts[0]) ?? 0
    }
}
