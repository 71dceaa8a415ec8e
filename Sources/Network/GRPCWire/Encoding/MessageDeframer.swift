import NIOCore

/// Splits a stream's bytes into length-prefixed gRPC messages, regardless of DATA frame boundaries.
///
/// A prefix is one byte of flags (1 = compressed) and a big-endian length. The length is checked against the limit
/// first, and memory grows only with the bytes received, never with the claimed length.
struct MessageDeframer {
    /// An error in a stream's framing, which ends the call.
    enum Fault: Error {
        case tooLarge(bytes: Int)
        case compressed
        case malformedPrefix
    }

    static let prefixBytes = 5

    private let messageBytesMax: Int
    private var buffer: ByteBuffer?

    init(messageBytesMax: Int) {
        self.messageBytesMax = messageBytesMax
    }

    /// The number of bytes that belong to an incomplete message, or to one that hasn't been read yet.
    var bufferedBytes: Int { buffer?.readableBytes ?? 0 }

    mutating func append(_ bytes: ByteBuffer) {
        guard var pending = buffer.take() else {
            if bytes.readableBytes > 0 { buffer = bytes }
            return
        }
        if pending.readerIndex > pending.readableBytes { pending.discardReadBytes() }
        pending.writeImmutableBuffer(bytes)
        buffer = pending
    }

    /// Removes and returns the next complete message, or nil if it hasn't fully arrived.
    mutating func next() throws(Fault) -> ByteBuffer? {
        guard var pending = buffer.take() else { return nil }
        defer { if pending.readableBytes > 0 { buffer = pending } }
        let start = pending.readerIndex
        guard let flags = pending.getInteger(at: start, as: UInt8.self),
            let length = pending.getInteger(at: start + 1, as: UInt32.self)
        else { return nil }
        guard flags == 0 else { throw flags == 1 ? .compressed : .malformedPrefix }
        guard length <= messageBytesMax else { throw .tooLarge(bytes: Int(length)) }
        guard pending.readableBytes >= Self.prefixBytes + Int(length) else { return nil }
        pending.moveReaderIndex(forwardBy: Self.prefixBytes)
        return pending.readSlice(length: Int(length))
    }

    /// Discards all buffered bytes.
    mutating func discard() {
        buffer = nil
    }
}
