/// A defect in a received frame, which closes the connection that it came on.
package enum FrameFault: Error, Hashable, Sendable {
    /// The declared payload length exceeds the limit.
    case oversized(payloadBytes: Int)
    /// The frame's format is one that this node doesn't know.
    case version(UInt8)
    /// Reserved bits are set.
    case flags(UInt16)
    /// The frame is for a replication group that doesn't exist.
    case group(UInt32)
    /// The header or the payload was corrupted in transit.
    case checksum
}
