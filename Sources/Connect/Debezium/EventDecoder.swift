package import Foundation

/// Decodes the bodies that Debezium Server's HTTP sink posts: one event or an array, with or without schemas.
package struct EventDecoder: Sendable {
    private let tables: [(name: String, wanted: WantedTable)]

    /// The last millisecond of the year 9999, so that no arithmetic on an event's time overflows.
    private static let timeMax: UInt64 = 253_402_300_799_999

    /// Takes the tables by any name that ``ChangeEvent/isOf(_:)`` accepts.
    ///
    /// A table may be listed several times.
    package init(tables: [(name: String, wanted: WantedTable)]) { self.tables = tables }

    /// Returns the changes and the heartbeats, or nil if the body isn't JSON.
    package func events(in body: Data) -> [ChangeEvent]? {
        guard let root = try? JSONDecoder().decode(Node.self, from: body) else { return nil }
        return (root.elements ?? [root]).compactMap(event)
    }

    private func event(_ message: Node) -> ChangeEvent? {
        let envelope = message["payload"] ?? message
        guard let source = envelope["source"], let code = envelope["op"]?.text else {
            return otherEvent(envelope)
        }
        guard let operation = ChangeEvent.Operation(rawValue: code),
            let name = source["table"]?.text
        else { return nil }
        var event = ChangeEvent(operation)
        event.table = name
        event.container = [source["db"]?.text, source["schema"]?.text].compactMap(\.self)
        event.position = Self.position(in: source) ?? ""
        event.time = min(source["ts_ms"]?.number ?? 0, Self.timeMax)
        if operation == .snapshot { event.snapshotPart = Self.part(source["snapshot"]?.text) }
        let wanted = tables.filter { event.isOf($0.name) }.map(\.wanted)
        guard !wanted.isEmpty else { return event.stripped }
        let columns = wanted.flatMap(\.columns)
        var scales = Self.scales(in: message["schema"])
        for (column, scale) in wanted.flatMap(\.scales) where scales[column.lowercased()] == nil {
            scales[column.lowercased()] = scale
        }
        event.before = Self.row(envelope["before"], columns, scales)
        event.after = Self.row(envelope["after"], columns, scales)
        event.beforeDigest = envelope["before"]?.digest
        event.afterDigest = envelope["after"]?.digest
        return event
    }

    private static func part(_ flag: String?) -> ChangeEvent.SnapshotPart? {
        switch flag {
        case "first", "first_in_data_collection": .first
        case "true": .middle
        case "last_in_data_collection": .last
        case "last": .end
        default: nil
        }
    }

    /// Returns a heartbeat, or nil for a tombstone, a change of schema or the boundary of a transaction.
    private func otherEvent(_ envelope: Node) -> ChangeEvent? {
        guard let names = envelope.members?.keys else { return nil }
        guard Set(names).isDisjoint(with: ["ddl", "status", "schema"]) else { return nil }
        guard names.allSatisfy({ $0.hasPrefix("ts_") }), let time = envelope["ts_ms"]?.number else {
            return Self.unreadable(
                "the event has no op or no source: remove the transformation that unwraps events"
            )
        }
        var event = ChangeEvent(.heartbeat)
        event.time = time
        return event
    }

    private static func unreadable(_ problem: String) -> ChangeEvent {
        var event = ChangeEvent(.unreadable)
        event.problem = problem
        return event
    }

    private static func position(in source: Node) -> String? {
        func padded(_ name: String) -> String {
            let digits = String(source[name]?.number ?? 0)
            return String(repeating: "0", count: 20 - digits.count) + digits
        }
        if source["lsn"]?.number != nil { return padded("lsn") }
        if let file = source["file"]?.text {
            // The number in a binary log's name grows a digit after 999999.
            let number = file.split(separator: ".").last ?? ""
            let zeros = String(repeating: "0", count: max(0, 20 - number.count))
            // `row` is left out, because it starts anew for each statement of a compressed transaction.
            return "\(zeros)\(number):\(padded("pos"))"
        }
        if source["scn"]?.number != nil { return padded("scn") }
        guard let commit = source["commit_lsn"]?.text else { return nil }
        return "\(commit):\(source["change_lsn"]?.text ?? ""):\(padded("event_serial_no"))"
    }

    /// Returns the scale of each column that the schema declares as a decimal in bytes.
    private static func scales(in schema: Node?) -> [String: Int] {
        let row = schema?["fields"]?.elements?.first { $0["field"]?.text == "after" }
        var scales: [String: Int] = [:]
        for column in row?["fields"]?.elements ?? [] {
            guard column["name"]?.text == "org.apache.kafka.connect.data.Decimal",
                let name = column["field"]?.text
            else { continue }
            scales[name.lowercased()] = column["parameters"]?["scale"]?.text.flatMap { Int($0) }
        }
        return scales
    }

    private static func row(
        _ row: Node?,
        _ columns: [String],
        _ scales: [String: Int]
    ) -> [String: String] {
        var values: [String: String] = [:]
        for column in columns {
            guard let value = row?.member(inAnyCase: column) else { continue }
            // A NUMERIC without a declared scale carries its own.
            let scale = value["scale"]?.text.flatMap { Int($0) } ?? scales[column.lowercased()]
            guard let text = (value["value"] ?? value).text else { continue }
            values[column] = scale.flatMap { decimal(base64: text, scale: $0) } ?? text
        }
        return values
    }

    /// Decodes Kafka Connect's decimals, which are unscaled big-endian integers in two's complement.
    static func decimal(base64 text: String, scale: Int) -> String? {
        guard let bytes = Data(base64Encoded: text), let first = bytes.first, bytes.count <= 16,
            (-38...38).contains(scale)
        else { return nil }
        let number = bytes.reduce(Int128(first < 0x80 ? 0 : -1)) { $0 << 8 | Int128($1) }
        guard scale > 0 else { return "\(number)" + String(repeating: "0", count: -scale) }
        var digits = String(number.magnitude)
        digits = String(repeating: "0", count: max(0, scale + 1 - digits.count)) + digits
        return (number < 0 ? "-" : "") + digits.dropLast(scale) + "." + digits.suffix(scale)
    }
}
