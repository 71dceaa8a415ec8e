import NIOCore

/// Keeps the beginning of a frame until the rest of it arrives.
///
/// It grows with the bytes that came, never with the length that a header announces, so a liar
/// costs no memory. A read that begins and ends on a frame's edge is never copied.
struct FrameAccumulator {
    private var pending = ByteBuffer()
    private var isLent = false
    private let retainedBytesMax: Int

    init(retainedBytesMax: Int) {
        self.retainedBytesMax = retainedBytesMax
    }

    /// How many bytes wait for the rest of their frame.
    var byteCount: Int { pending.readableBytes }

    /// Everything that is to be read now: what was kept, and `bytes` after it.
    mutating func join(_ bytes: ByteBuffer) -> ByteBuffer {
        guard pending.readableBytes > 0 else { return bytes }
        // Moved out, so that appending finds its storage unshared.
        var joined = ByteBuffer()
        swap(&joined, &pending)
        joined.writeImmutableBuffer(bytes)
        isLent = true
        return joined
    }

    /// Keeps the unread end of what ``join(_:)`` gave.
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
