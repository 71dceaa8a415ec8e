import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore

extension EncodedEvent {
    /// Encodes a record's event for one scope, which the content must have.
    init(_ content: FeedRecord.Content, _ scope: FeedRecord.Scope, _ position: Position) {
        kind =
            switch content {
            case .stock: .availability
            case .price, .offer: .price
            case .item: .item
            case .location: .location
            }
        var buffer = ByteBuffer()
        buffer.writeLiteral("event: ", kind.rawValue)
        buffer.writeStaticString("\ndata: ")
        jsonOffset = buffer.writerIndex
        buffer.writeObject(content, scope)
        // Removes the object's closing brace, so that `position` and `prev` can be appended.
        buffer.moveWriterIndex(to: buffer.writerIndex - 1)
        buffer.writeDecimal(",\"position\":", position.rawValue)
        buffer.writeStaticString(",\"prev\":")
        bytes = buffer
    }

    /// Writes the event's JSON object; `prev` is the position of the watcher's previous event.
    func writeJSON(prev: Position, into buffer: inout ByteBuffer) {
        if let json = bytes.getSlice(at: jsonOffset, length: bytes.writerIndex - jsonOffset) {
            buffer.writeImmutableBuffer(json)
        }
        buffer.writeDecimal(prev.rawValue)
        buffer.writeStaticString("}")
    }

    /// Writes the server-sent event; an `id` promises that everything up to that position has been sent.
    func writeEvent(prev: Position, id: Position?, into buffer: inout ByteBuffer) {
        buffer.writeImmutableBuffer(bytes)
        buffer.writeDecimal(prev.rawValue)
        buffer.writeStaticString("}\n")
        if let id {
            buffer.writeDecimal("id: ", id.rawValue)
            buffer.writeStaticString("\n")
        }
        buffer.writeStaticString("\n")
    }
}

extension ByteBuffer {
    fileprivate mutating func writeObject(
        _ content: FeedRecord.Content,
        _ scope: FeedRecord.Scope
    ) {
        switch content {
        case .stock(let stock): writeStock(stock, scope)
        case .price(let sku, let price, let measure, let version):
            writeText("{\"sku\":", sku.text)
            writeMeasure(measure)
            writeStaticString(",\"price\":")
            writePrice(price)
            writeVersion(version)
        case .offer(let offer, let measure): writeOffer(offer, measure: measure)
        case .item(let item): writeEntry(item)
        case .location(let location): writeLocation(location)
        }
    }

    private mutating func writeStock(_ stock: StockChange, _ scope: FeedRecord.Scope) {
        let location = scope == .atLocation ? stock.atLocation?.location : nil
        guard let availability = scope == .overall ? stock.overall : stock.atLocation?.availability
        else { preconditionFailure("the record must have the scope that is being encoded") }
        writeEntry(stock.sku, availability, stock.version, at: location)
    }
}
