package import NIOCore
import NIOHPACK
import NIOHTTP2
import NetSupport

/// One stream of a connection, which splits input into messages, returns flow control credit, and tracks output.
///
/// It is confined to its connection's event loop. `GRPCServerCall` and `GRPCClientCall` give meaning to its events.
/// A stream is in the connection's table exactly as long as HTTP/2 keeps it open. Credit is returned while the stream
/// is being read, and withheld while reading is paused, so a peer can be at most one stream window ahead of the reader.
package class WireStream {
    let wire: WireConnection
    var id: HTTP2StreamID = 0
    /// The stream's fixed memory cost, excluding messages, which is charged to the server's buffer budget.
    var ownBytes = 0 {
        didSet { wire.share?.add(ownBytes - oldValue) }
    }

    private var deframer: MessageDeframer
    private var uncreditedBytes = 0
    private var heldBytes = 0
    private var isPumping = false
    private var isReadingPaused = false
    private var isEndDelivered = false

    /// Whether the peer has finished sending.
    private(set) var isRemoteEnded = false
    /// Whether this side has finished sending.
    private(set) var isLocalEnded = false
    /// Whether further input is discarded, because nobody will read it.
    private var isDiscardingInput = false

    /// The bytes written to the connection that flow control or the socket still holds back.
    private(set) var pendingOutputBytes = 0
    private var isAboveHighWater = false

    init(wire: WireConnection) {
        self.wire = wire
        deframer = MessageDeframer(messageBytesMax: wire.limits.receivedMessageBytesMax)
    }

    /// The event loop on which the call runs.
    package final var eventLoop: any EventLoop { wire.eventLoop }

    /// Whether more can be sent without excessive buffering; a `writable` event reports when this becomes true again.
    package final var isWritable: Bool { !isAboveHighWater }

    // MARK: Hooks for subclasses

    /// Called when a header block arrives: either the response headers or the trailers.
    func received(headers: HPACKHeaders, endStream: Bool) {}

    /// Called when a complete message arrives.
    func received(message: ByteBuffer) {}

    /// Called when the peer has ended its messages cleanly.
    func receivedEnd() {}

    /// Called when the peer's input is malformed or exceeds a limit.
    func inputFailed(_ status: GRPCStatus) {}

    /// Called when the stream has closed; `reason` is nil if both sides ended it normally.
    func closed(reason: WireStreamEnd?) {}

    /// Called when `isWritable` becomes true.
    func becameWritable() {}

    /// The bytes of messages that the subclass retains until the peer ends its side of the stream.
    var unendedBytes: Int { 0 }

    /// The call's deadline, or nil if it has none or has finished.
    var activeDeadline: NIODeadline? { nil }

    func deadlinePassed() {}

    // MARK: Reading

    /// Stops delivering messages, and stops returning the credit that lets the peer send more.
    ///
    /// Until reading resumes, `bytes` of already delivered data count as unread.
    package final func pauseReading(holding bytes: Int = 0) {
        isReadingPaused = true
        heldBytes = bytes
        account()
    }

    /// Delivers the buffered messages, and continues reading.
    package final func resumeReading() {
        guard isReadingPaused else { return }
        isReadingPaused = false
        heldBytes = 0
        if !isPumping && !isDiscardingInput { pump() }
    }

    final func received(data: ByteBuffer, flowControlledBytes: Int, endStream: Bool) {
        if endStream { isRemoteEnded = true }
        guard !isDiscardingInput else { return }
        uncreditedBytes += flowControlledBytes
        deframer.append(data)
        if !isPumping { pump() }
    }

    /// Records that the peer ended the stream with a header block.
    final func receivedEndOfStream() {
        isRemoteEnded = true
        if !isDiscardingInput && !isPumping { pump() }
    }

    /// Discards all buffered and future input.
    final func stopListening() {
        guard !isDiscardingInput else { return }
        isDiscardingInput = true
        deframer.discard()
        account()
    }

    private var accountedBytes = 0

    private func account() {
        let bytes = isDiscardingInput ? 0 : deframer.bufferedBytes + heldBytes + unendedBytes
        wire.bufferedInputBytes += bytes - accountedBytes
        accountedBytes = bytes
    }

    private func pump() {
        isPumping = true
        defer { isPumping = false }
        do throws(MessageDeframer.Fault) {
            while !isReadingPaused, !isDiscardingInput, let message = try deframer.next() {
                received(message: message)
            }
        } catch {
            inputFailed(status(for: error))
            return
        }
        guard !isDiscardingInput else { return }
        account()
        if wire.bufferedInputBytes > wire.limits.bufferedInputBytesMax {
            inputFailed(GRPCStatus(.resourceExhausted, "too many unread bytes on this connection"))
            return
        }
        guard !isReadingPaused else { return }
        if isRemoteEnded {
            deliverEnd()
        } else if uncreditedBytes >= wire.limits.streamWindowBytes / 2 {
            wire.returnCredit(uncreditedBytes, to: id)
            uncreditedBytes = 0
        }
    }

    private func deliverEnd() {
        guard !isEndDelivered else { return }
        isEndDelivered = true
        if deframer.bufferedBytes > 0 {
            inputFailed(GRPCStatus(.internal, "the stream ended within a message"))
        } else {
            receivedEnd()
        }
    }

    private func status(for fault: MessageDeframer.Fault) -> GRPCStatus {
        switch fault {
        case .tooLarge(let bytes):
            GRPCStatus(
                .resourceExhausted,
                "message of \(bytes) bytes exceeds the limit of \(wire.limits.receivedMessageBytesMax)"
            )
        case .compressed:
            // A call that named an encoding was already refused, so this one named none.
            GRPCStatus(.internal, "a compressed message without grpc-encoding")
        case .malformedPrefix:
            GRPCStatus(.internal, "malformed message prefix")
        }
    }

    // MARK: Writing

    /// Payloads up to this size are copied behind their prefix; larger ones are sent uncopied, after a separate prefix
    /// frame.
    private static let copiedPayloadBytesMax = 16 * 1_024

    final func write(message: ByteBuffer, endStream: Bool = false) {
        let length = message.readableBytes
        let isCopied = length <= Self.copiedPayloadBytesMax
        var prefixed = wire.allocator.buffer(
            capacity: MessageDeframer.prefixBytes + (isCopied ? length : 0)
        )
        prefixed.writeInteger(0 as UInt8)
        prefixed.writeInteger(UInt32(length))
        if isCopied {
            prefixed.writeImmutableBuffer(message)
            write(data: prefixed, endStream: endStream)
        } else {
            write(data: prefixed, endStream: false)
            write(data: message, endStream: endStream)
        }
    }

    private func write(data: ByteBuffer, endStream: Bool) {
        if endStream { isLocalEnded = true }
        pendingOutputBytes += data.readableBytes
        if pendingOutputBytes > wire.limits.streamOutputHighWaterBytes { isAboveHighWater = true }
        wire.write(data: data, on: id, endStream: endStream)
    }

    /// Ends this side of the stream with an empty DATA frame.
    final func writeEnd() {
        isLocalEnded = true
        wire.write(data: ByteBuffer(), on: id, endStream: true)
    }

    final func write(headers: HPACKHeaders, endStream: Bool) {
        if endStream { isLocalEnded = true }
        wire.write(headers: headers, on: id, endStream: endStream)
    }

    /// Records that bytes were sent, and returns true if the stream has just become writable again.
    final func outputLeft(_ bytes: Int) -> Bool {
        pendingOutputBytes -= bytes
        guard isAboveHighWater,
            pendingOutputBytes <= wire.limits.streamOutputHighWaterBytes / 2
        else { return false }
        isAboveHighWater = false
        return true
    }
}

/// The reason why HTTP/2 closed a stream before both sides had ended it.
enum WireStreamEnd {
    /// One side reset the stream.
    case reset(HTTP2ErrorCode)
    /// The peer's GOAWAY shows that it never processed this stream.
    case refusedByGoAway
    /// The connection closed.
    case connectionClosed(GRPCStatus)
}
