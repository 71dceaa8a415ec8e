/// Adapts the size of snapshot chunks to how soon a peer requests the next one.
///
/// One chunk is in flight at a time. With high latency, small chunks would leave the link idle for most of each
/// round trip. With low bandwidth, heartbeats would wait behind large chunks until the peer times out.
struct AdaptiveChunkSize {
    private(set) var bytes: UInt64
    private let standard: UInt64
    private let bytesPerSecond: UInt64
    private var sent: (offset: UInt64, at: NodeInstant)?
    /// The least that a piece has taken, in nanoseconds; the first is short, so this is about a round trip.
    private var roundTrip: UInt64?

    /// So many nanoseconds a piece may keep its line.
    private static let linkTime = 100_000_000.0
    private static let first: UInt64 = 16 << 10
    /// The longest, in usual ones.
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
        // A question that is repeated says that the piece takes longer still, or was lost.
        let hasArrived = offset == sent.offset + bytes
        if hasArrived { roundTrip = min(roundTrip ?? took, took) }
        let distance = Double(roundTrip ?? 0)
        // By halves at most, since a busy peer is late now and then whatever it is sent.
        let factor = max(0.5, min(hasArrived ? 2 : 1, (distance + Self.linkTime) / Double(took)))
        // Usual ones are gentler on the peer's disk, and are enough where they reach the rate.
        let filling = max(Double(standard), Double(bytesPerSecond) * distance / 1e9)
        let longest = min(Double(bytes) * factor, filling, Double(standard * Self.stretchMax))
        bytes = max(UInt64(longest), min(standard, Self.first))
    }
}
