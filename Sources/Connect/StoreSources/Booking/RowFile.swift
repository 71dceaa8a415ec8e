import AgentCore
import Foundation
import JSON

/// A file that lists rows of the source for people, one JSON object on each line.
///
/// Rows are synced here before their batch commits, and the batch records the file's length. So lines beyond that
/// length belong to a batch that never committed, and are overwritten.
struct RowFile {
    let path: String
    /// The name of the record with the committed length.
    let lengthRecord: String

    /// Writes lines, and adds the file's new length to the findings.
    func append(
        _ lines: [JSONValue],
        to findings: inout Findings,
        in destination: any Destination
    ) async throws {
        guard !lines.isEmpty else { return }
        let committed = try await destination.record(lengthRecord).flatMap { UInt64($0) } ?? .max
        findings.batch.records[lengthRecord] = "\(try append(lines, after: committed))"
    }

    /// Writes lines after the committed length, and returns the new length.
    func append(_ lines: [JSONValue], after committed: UInt64) throws -> UInt64 {
        let time = Date().formatted(.iso8601)
        let text = lines.map { (["time": .string(time)] + $0).rendered + "\n" }.joined()
        let descriptor = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o640)
        guard descriptor >= 0 else {
            throw SourceError("\(path) can't be written: \(String(cString: strerror(errno)))")
        }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        // The file is shorter if somebody has emptied it after dealing with its rows.
        let start = min(committed, try file.seekToEnd())
        try file.truncate(atOffset: start)
        try file.write(contentsOf: Data(text.utf8))
        try file.synchronize()
        return start + UInt64(text.utf8.count)
    }
}

extension SourceSettings {
    /// The file with a line for each row that enters the quarantine, and another when it leaves.
    var quarantineFile: RowFile {
        RowFile(path: directory + "/quarantine.jsonl", lengthRecord: Record.quarantineLength)
    }

    /// The file of the movements that were booked, and that a restore has taken from the store.
    var lostFile: RowFile {
        RowFile(path: directory + "/lost.jsonl", lengthRecord: Record.lostLength)
    }
}
