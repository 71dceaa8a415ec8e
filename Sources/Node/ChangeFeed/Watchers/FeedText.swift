import HTTPCommon
import HTTPSupport
import NIOCore

import struct Ledger.Position
import struct Raft.NodeID

/// Writes the feed's control messages, and the events in a poll's reply.
extension ByteBuffer {
    /// Writes the `retry` field, which tells the client how long to wait before reconnecting.
    mutating func writeRetry(_ delay: TimeAmount) {
        writeDecimal("retry: ", delay.nanoseconds / 1_000_000)
        writeStaticString("\n\n")
    }

    /// Writes a bookmark with a position and staleness bound; with `isCursor`, the position is also its `id`.
    mutating func writeBookmark(
        _ position: Position,
        isCursor: Bool,
        staleness: TimeAmount?,
        node: NodeID
    ) {
        writeStaticString("event: bookmark\n")
        if isCursor {
            writeDecimal("id: ", position.rawValue)
            writeStaticString("\n")
        }
        writeDecimal("data: {\"position\":", position.rawValue)
        writeStaticString(",\"stalenessMs\":")
        if let staleness {
            writeDecimal(staleness.millisecondsRoundedUp)
        } else {
            writeStaticString("null")
        }
        writeText(",\"node\":", node.name)
        writeStaticString("}\n\n")
    }

    /// Writes a `reset` event, whose empty `id` makes browsers reconnect without a cursor.
    mutating func writeReset(_ reset: FeedReset, _ position: Position) {
        writeLiteral("event: reset\nid\ndata: {\"reason\":\"", reset.rawValue)
        writeDecimal("\",\"position\":", position.rawValue)
        writeStaticString("}\n\n")
    }

    /// Writes the special id `anew`, without an event, so that an `EventSource` ignores its URL's cursor.
    mutating func writeNoCursor() { writeString("id: \(FeedRequest.noCursor)\n\n") }

    /// Writes one element of a poll's `events` array.
    mutating func writePolled(_ event: FeedEvent, prev: Position) {
        let encoded = event.record.encoded(event.scope)
        writeLiteral("{\"event\":\"", encoded.kind.rawValue)
        writeStaticString("\",\"data\":")
        encoded.writeJSON(prev: prev, into: &self)
        writeStaticString("}")
    }
}
