import NIOCore

/// Buffers the start of a frame until the rest arrives.
///
/// The buffer grows with the bytes received, never with the length that a header declares, so a false length costs no
/// memory. A read that contains only whole frames is never copied.
struct FrameAccumulator {
    private var pending = ByteBuffer()
    private var isLent = false
    private let retainedBytesMax: Int

    init(retainedBytesMax: Int) {
        self.retainedBytesMax = retainedBytesMax
    }

    /// The number of buffered bytes of an incomplete frame.
    var byteCount: Int { pending.readableBytes }

    /// Returns the buffered bytes followed by the newly received `bytes`.
    mutating func join(_ bytes: ByteBuffer) -> ByteBuffer {
        guard pending.readableBytes > 0 else { return bytes }
        // Move the buffer out, so that appending doesn't trigger copy-on-write.
        var joined = ByteBuffer()
        swap(&joined, &pending)
        joined.writeImmutableBuffer(bytes)
        isLent = true
        return joined
    }

    /// Saves the unread rest of the buffer that ``join(_:)`` returned.
    mutating func keep(_ unread: consuming ByteBuffer) {
        if isLent {
            isLent = false
            unread.discardReadBytes()
            let isWorthKeeping = unread.readableBytes > 0 || unread.capacity <= retainedBytesMax
            pending = isWorthKeeping ? unread : ByteBuffer()
        } else if unread.readableBytes > 0 {
            // Copied, because the storage of a fresh read belongs to the socket's pool.
            pending.clear()
            pending.writeImmutableBuffer(unread)
        }
    }
}
