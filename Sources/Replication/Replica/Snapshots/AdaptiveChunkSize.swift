/// Adapts the size of snapshot chunks to how soon a peer requests the next one.
///
/// One chunk is in flight at a time. With high latency, small chunks would leave the link idle for most of each
/// round trip. With low bandwidth, heartbeats would wait behind large chunks until the peer times out.
struct AdaptiveChunkSize {
    private(set) var bytes: UInt64
    private let standard: UInt64
    private let bytesPerSecond: UInt64
    private var sent: (offset: UInt64, at: NodeInstant)?
    /// The shortest time that any chunk took, in nanoseconds; the first chunk is small, so this is about one round
    /// trip.
    private var roundTrip: UInt64?

    /// The nanoseconds for which one chunk may occupy the link.
    private static let linkTime = 100_000_000.0
    private static let first: UInt64 = 16 << 10
    /// The maximum chunk size, as a multiple of the standard size.
    private static let stretchMax: UInt64 = 16

    init(standard: UInt64, bytesPerSecond: UInt64) {
        self.standard = standard
        self.bytesPerSecond = bytesPerSecond
        bytes = min(standard, Self.first)
    }

    mutating func send(from offset: UInt64, now: NodeInstant) { sent = (offset, now) }

    mutating func requested(for offset: UInt64, now: NodeInstant) {
        guard let sent else { return }
        self.sent = nil
        let took = max(1, now.nanoseconds(since: sent.at))
        // A repeated request for the same offset means that the chunk is still in transit, or was lost.
        let hasArrived = offset == sent.offset + bytes
        if hasArrived { roundTrip = min(roundTrip ?? took, took) }
        let distance = Double(roundTrip ?? 0)
        // Shrink by half at most, because a busy peer is sometimes late whatever the chunk size.
        let factor = max(0.5, min(hasArrived ? 2 : 1, (distance + Self.linkTime) / Double(took)))
        // Exceed the standard size only as far as needed to reach the rate; small chunks are easier on the peer's disk.
        let filling = max(Double(standard), Double(bytesPerSecond) * distance / 1e9)
        let longest = min(Double(bytes) * factor, filling, Double(standard * Self.stretchMax))
        bytes = max(UInt64(longest), min(standard, Self.first))
    }
}
