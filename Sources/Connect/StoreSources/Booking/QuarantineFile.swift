import Foundation
import JSON

/// The file that lists the rows that made no sense, one JSON object on each line.
///
/// Rows are synced here before their batch commits, and the batch records the file's length. So lines beyond that
/// length belong to a batch that never committed, and are overwritten.
struct QuarantineFile {
    let path: String

    /// Writes rows after the committed length, and returns the new length.
    func append(_ rows: [QuarantinedRow], after committed: UInt64) throws -> UInt64 {
        let time = Date().formatted(.iso8601)
        let text = rows.map { (["time": .string(time)] + $0.json).rendered + "\n" }.joined()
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

extension QuarantinedRow {
    var json: JSONValue {
        let members = values.sorted { $0.key < $1.key }.map {
            JSONValue.Member(name: $0.key, value: .string($0.value))
        }
        return ["section": .string(section), "reason": .string(reason), "row": .object(members)]
    }
}
