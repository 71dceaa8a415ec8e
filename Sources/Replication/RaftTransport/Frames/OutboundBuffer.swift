import NIOCore

/// The frames queued for one socket, double-buffered: one buffer is filled while at most one other is being written.
///
/// Invariant: `byteCount <= limits.outboundBytesMax`.
struct OutboundBuffer {
    private var filling = ByteBuffer()
    private var spare = ByteBuffer()
    private(set) var inFlightByteCount = 0
    private let limits: PeerNetworkLimits

    init(limits: PeerNetworkLimits) {
        self.limits = limits
    }

    /// The bytes that are queued or being written, and have not yet been passed to the kernel.
    var byteCount: Int { filling.readableBytes + inFlightByteCount }

    /// Appends a frame whose bytes `payload` writes, or drops it and leaves the buffer unchanged if a limit is
    /// exceeded.
    mutating func append(kind: UInt8, payload: (inout ByteBuffer) -> Void) -> SendOutcome {
        guard byteCount < limits.outboundBytesMax else { return .dropped(.overflow) }
        let start = filling.writerIndex
        let payloadByteCount = FrameHeader.append(kind: kind, to: &filling, payload: payload)
        if payloadByteCount > limits.payloadBytesMax {
            filling.moveWriterIndex(to: start)
            return .dropped(.oversized)
        }
        if byteCount > limits.outboundBytesMax {
            filling.moveWriterIndex(to: start)
            return .dropped(.overflow)
        }
        return .queued
    }

    /// Takes all queued frames as one write; returns nil if there are none or the previous write is still in flight.
    mutating func takeBatch() -> ByteBuffer? {
        guard inFlightByteCount == 0, filling.readableBytes > 0 else { return nil }
        var batch = ByteBuffer()
        swap(&batch, &filling)
        swap(&filling, &spare)
        inFlightByteCount = batch.readableBytes
        return batch
    }

    /// Records that the last batch taken has been passed to the kernel.
    mutating func batchWritten() {
        inFlightByteCount = 0
    }

    /// Keeps a batch's buffer for reuse, if its write has already completed.
    mutating func recycle(_ batch: consuming ByteBuffer) {
        guard inFlightByteCount == 0, batch.capacity <= limits.retainedBufferBytesMax else {
            return
        }
        batch.clear()
        spare = batch
    }
}
