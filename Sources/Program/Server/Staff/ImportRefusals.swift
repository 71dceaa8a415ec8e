import Foundation
import JSON
import NodeHTTP
import StaffHTTP
import Tabular

/// Reads the file that `estoque import --rejects` writes.
enum ImportRefusals {
    /// The lines that were refused for one reason, about one field, and with one option as the remedy.
    private struct Kind {
        let reason: String
        let field: String?
        let flag: String?
        var lines = LineRanges()
        var messages: [String] = []
        /// The cells that `messages` quote, which a page can show in any language.
        var values: [String] = []

        var json: JSONValue {
            let runs = lines.ranges.map { run -> JSONValue in
                [.integer(Int64(run.lowerBound)), .integer(Int64(run.upperBound))]
            }
            return [
                "reason": .string(reason), "field": .text(field), "flag": .text(flag),
                "count": .integer(Int64(lines.count)), "lines": .array(runs),
                "messages": .array(messages.map(JSONValue.string)),
                "values": .array(values.map(JSONValue.string)),
            ]
        }
    }

    private static let countMax = 200
    private static let examplesMax = 3

    /// Returns the first refused lines and all kinds of refusal as JSON, which are none without the file.
    static func json(of path: String) throws(ImportRefusal) -> JSONValue {
        var refusals: [JSONValue] = []
        var kinds: [Kind] = []
        if FileManager.default.fileExists(atPath: path) {
            do {
                var reader = try TableFile(path).input.reader(separator: UInt8(ascii: ","))
                var row = TableRow()
                while try reader.next(&row) {
                    // This skips the header, and a line that is still being written.
                    guard row.problem == nil, row.count == 3, let line = Int(row[0]) else {
                        continue
                    }
                    let (reason, message) = (row[1], row[2])
                    add(line, reason, message, to: &kinds)
                    guard refusals.count <= countMax else { continue }
                    refusals.append([
                        "line": .integer(Int64(line)), "reason": .string(reason),
                        "message": .string(message),
                    ])
                }
            } catch {
                throw .failed("could not read the refused lines; check the file again")
            }
        }
        return [
            "refusals": .array(Array(refusals.prefix(countMax))),
            "more": .bool(refusals.count > countMax),
            "kinds": .array(kinds.map(\.json)),
        ]
    }

    private static func add(
        _ line: Int,
        _ reason: String,
        _ message: String,
        to kinds: inout [Kind]
    ) {
        // A message about a cell begins with its field, as in "price 'x' is not a number", and ends with its remedy.
        let start = message.prefix { $0.isASCII && $0.isLowercase || $0 == "_" }
        let rest = message.dropFirst(start.count)
        let isAboutCell = [" '", " must ", " is empty", "["].contains { rest.hasPrefix($0) }
        let field = isAboutCell && !start.isEmpty ? String(start) : nil
        let flag = ["--currency", "--decimal"].first { message.contains($0) }
        let index =
            kinds.firstIndex { ($0.reason, $0.field, $0.flag) == (reason, field, flag) }
            ?? kinds.count
        if index == kinds.count { kinds.append(Kind(reason: reason, field: field, flag: flag)) }
        kinds[index].lines.add(line)
        guard kinds[index].messages.count < examplesMax, !kinds[index].messages.contains(message)
        else { return }
        kinds[index].messages.append(message)
        if rest.hasPrefix(" '"), let end = rest.dropFirst(2).firstRange(of: "' ") {
            kinds[index].values.append(String(rest[..<end.lowerBound].dropFirst(2)))
        }
    }
}
