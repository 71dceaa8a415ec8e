import Foundation
import JSON

/// What is remembered of a recent movement, so that it is booked once, and can be undone if it is edited or deleted.
struct WatchedRow {
    enum Fate: String {
        case booked
        /// The first load's count includes the row, so it is in no report.
        case counted
        case quarantined
        /// Somebody has dismissed the row from the quarantine.
        case dismissed
        /// The store has removed the row as old history.
        case purged
    }

    var fate: Fate
    /// The millisecond since 1970 at which the row was read.
    let readAt: Int64
    /// A hash of the settings by which the row was read; under other settings it can't be compared.
    let settings: String
    /// A hash of the row's values.
    private(set) var content: String
    /// The row's values as they were last read, and on a second line those that were booked, if they differ.
    private var json: String

    init(_ row: SourceRow, _ fate: Fate, settings: String, readAt: Int64) {
        (self.fate, self.settings, self.readAt) = (fate, settings, readAt)
        content = Self.content(of: row)
        json = JSONValue(row.values).rendered
    }

    init?(record: String) {
        let parts = record.utf8.split(separator: 0x20, maxSplits: 4).map { String(Substring($0)) }
        guard parts.count == 5, let fate = Fate(rawValue: parts[0]), let readAt = Int64(parts[1])
        else { return nil }
        (self.fate, self.readAt) = (fate, readAt)
        (settings, content, json) = (parts[2], parts[3], parts[4])
    }

    var record: String { "\(fate.rawValue) \(readAt) \(settings) \(content) \(json)" }

    var values: SourceRow { Self.row(lines[0]) }

    /// The values that are in the ledger, which a later edit of the product or its tax leaves as they were.
    var booked: SourceRow {
        get { Self.row(lines[lines.count - 1]) }
        set {
            let further = newValue == values ? "" : "\n" + JSONValue(newValue.values).rendered
            json = String(Substring(lines[0])) + further
        }
    }

    private var lines: [Substring.UTF8View] { json.utf8.split(separator: 0x0A) }

    private static func row(_ json: Substring.UTF8View) -> SourceRow {
        SourceRow((try? JSONDecoder().decode([String: String].self, from: Data(json))) ?? [:])
    }

    /// Whether the query has stopped returning the row, although it wasn't deleted.
    var isHidden: Bool { content == "hidden" }

    mutating func hide() { content = "hidden" }

    /// Returns the id of the quarantine's question whether a row was edited, given its record's name.
    static func questionID(_ name: String) -> String { digest([name]) }

    /// Returns the id that the row has in the quarantine, given its record's name.
    func quarantineID(_ name: String) -> String { digest([name, content]) }

    static func content(of row: SourceRow) -> String {
        digest(row.values.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value] })
    }

    /// Returns the name of a row's record; names sort by position.
    static func name(at position: Int64, key: [String] = []) -> String {
        "\(Record.watched)\(padded(position)) \(key.joined(separator: "\u{1F}"))"
    }

    /// Returns the position in a record's name, or nil if it is another kind of record.
    static func position(in name: String) -> Int64? {
        guard name.utf8.starts(with: Record.watched.utf8) else { return nil }
        return Int64(Substring(name.utf8.dropFirst(Record.watched.utf8.count).prefix(19)))
    }
}

extension JSONValue {
    /// Creates an object of texts, sorted by name.
    init(_ values: [String: String]) {
        self = .object(
            values.sorted { $0.key < $1.key }.map { Member(name: $0.key, value: .string($0.value)) }
        )
    }
}

extension Date {
    /// The milliseconds since 1970.
    var milliseconds: Int64 { Int64(timeIntervalSince1970 * 1_000) }
}
