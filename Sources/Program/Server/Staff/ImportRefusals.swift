import Foundation
import JSON
import NodeHTTP
import StaffHTTP
import Tabular

/// Reads the file that `estoque import --rejects` writes.
enum ImportRefusals {
    private static let countMax = 200

    /// Returns the first refused lines as JSON, which are none if the import hasn't written the file.
    static func json(of path: String) throws(ImportRefusal) -> JSONValue {
        var refusals: [JSONValue] = []
        if FileManager.default.fileExists(atPath: path) {
            do {
                var reader = try TableFile(path).input.reader(separator: UInt8(ascii: ","))
                var row = TableRow()
                while refusals.count <= countMax, try reader.next(&row) {
                    // This skips the header, and a line that is still being written.
                    guard row.problem == nil, row.count == 3, let line = Int64(row[0]) else {
                        continue
                    }
                    refusals.append([
                        "line": .integer(line), "reason": .string(row[1]),
                        "message": .string(row[2]),
                    ])
                }
            } catch {
                throw .failed("could not read the refused lines; check the file again")
            }
        }
        return [
            "refusals": .array(Array(refusals.prefix(countMax))),
            "more": .bool(refusals.count > countMax),
        ]
    }
}
