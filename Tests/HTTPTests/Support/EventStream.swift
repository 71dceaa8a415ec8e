import NIOCore
import TestSupport

/// One parsed server-sent event.
struct StreamEvent: Equatable, Sendable {
    var event = ""
    /// The event's id: nil if it has none, and empty if the client must forget its last id.
    var id: String?
    var data = ""

    /// Parses an event's lines, or returns nil if it has no data, like a lone `retry:`.
    init?(_ block: String) {
        for line in block.split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
            let value = parts.count > 1 ? String(parts[1].drop { $0 == " " }) : ""
            switch parts[0] {
            case "event": event = value
            case "id": id = value
            case "data": data += value
            default: break
            }
        }
        if data.isEmpty { return nil }
    }

    /// Returns the integer member of the event's data with this name.
    func number(_ name: String) -> Int? {
        guard let start = data.range(of: "\"\(name)\":")?.upperBound else { return nil }
        return Int(data[start...].prefix { $0.isNumber || $0 == "-" })
    }

    var position: Int? { number("position") }
    var prev: Int? { number("prev") }
}

extension String {
    /// Returns the range of the first occurrence of `text`.
    func range(of text: String) -> Range<String.Index>? { firstRange(of: text) }
}

extension TestConnection {
    /// Opens a change stream over HTTP/1.0, which avoids chunked encoding, and returns the response head.
    mutating func follow(_ query: String, headers: [String] = []) async throws -> String {
        let lines = ["GET /v1/changes\(query) HTTP/1.0", "Host: test"] + headers
        try await send(lines.joined(separator: "\r\n") + "\r\n\r\n")
        guard let head = try await text(until: "\r\n\r\n") else {
            throw TestFailure("closed without a head")
        }
        return head
    }

    /// Returns the next event of any kind, or nil at the end of the stream.
    mutating func nextEvent() async throws -> StreamEvent? {
        while let block = try await text(until: "\n\n") {
            if let event = StreamEvent(block) { return event }
        }
        return nil
    }

    /// Returns the next `count` events, skipping bookmarks.
    mutating func changes(_ count: Int) async throws -> [StreamEvent] {
        var events: [StreamEvent] = []
        while events.count < count {
            guard let event = try await nextEvent() else {
                throw TestFailure("the stream ended after \(events)")
            }
            if event.event != "bookmark" { events.append(event) }
        }
        return events
    }

    /// Returns the next bookmark that satisfies the condition.
    mutating func bookmark(
        _ condition: (StreamEvent) -> Bool = { _ in true }
    ) async throws
        -> StreamEvent
    {
        while let event = try await nextEvent() {
            if event.event == "bookmark", condition(event) { return event }
        }
        throw TestFailure("the stream ended without such a bookmark")
    }
}

extension TestServer {
    /// Waits until the feed's position metric reaches `position`.
    func feedReaches(_ position: Int) async throws {
        try await eventually("the feed reaches \(position)") {
            try await get("/metrics").body.contains("\nestoque_feed_position \(position)\n")
        }
    }
}
