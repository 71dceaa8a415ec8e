import HTTPCommon
import HTTPSupport
import NIOCore

import struct Ledger.Position
import struct Raft.NodeID

/// What a stream says beside its events.
extension ByteBuffer {
    /// When a client whose stream has ended is to come back.
    mutating func writeRetry(_ delay: TimeAmount) {
        writeStaticString("retry: ")
        writeDecimal(delay.nanoseconds / 1_000_000)
        writeStaticString("\n\n")
    }

    /// How far this is, and how old at most; with `id` it is a cursor.
    mutating func writeBookmark(
        _ position: Position,
        isCursor: Bool,
        staleness: TimeAmount?,
        node: NodeID
    ) {
        writeStaticString("event: bookmark\n")
        if isCursor {
            writeStaticString("id: ")
            writeDecimal(position.rawValue)
            writeStaticString("\n")
        }
        writeStaticString("data: {\"position\":")
        writeDecimal(position.rawValue)
        writeStaticString(",\"stalenessMs\":")
        if let staleness {
            writeDecimal(staleness.millisecondsRoundedUp)
        } else {
            writeStaticString("null")
        }
        writeText(",\"node\":", node.name)
        writeStaticString("}\n\n")
    }

    /// Something can't be told any more.
    ///
    /// The empty `id` makes browsers come back without a cursor.
    mutating func writeReset(_ reset: FeedReset, _ position: Position) {
        writeStaticString("event: reset\nid\ndata: {\"reason\":\"")
        writeString(reset.rawValue)
        writeStaticString("\",\"position\":")
        writeDecimal(position.rawValue)
        writeStaticString("}\n\n")
    }

    /// No event, but an id that an `EventSource` keeps and comes back with.
    mutating func writeNoCursor() { writeString("id: \(FeedRequest.noCursor)\n\n") }

    /// An element of a poll's `events`.
    mutating func writePolled(_ event: FeedEvent, prev: Position) {
        let encoded = event.record.encoded(event.scope)
        writeStaticString("{\"event\":\"")
        writeString(encoded.kind.rawValue)
        writeStaticString("\",\"data\":")
        encoded.writeJSON(prev: prev, into: &self)
        writeStaticString("}")
    }
}
