import NIOCore

/// How many bytes of a ``BulkLane`` are unanswered at once: what others may have to wait for.
///
/// A wide one gets more through, so it is narrow only where others are there, and a round trip is short.
struct BulkWindow {
    static let narrowBytes = 32 << 10
    static let wideBytes = 128 << 10
    /// For each such time of a round trip a narrow one's bytes are under way.
    private static let tripPerNarrow = TimeAmount.milliseconds(10)

    /// It begins narrow, since nobody has had the time to come yet.
    private(set) var bytes = narrowBytes
    private var isShared = false
    private var shortestTrip: TimeAmount?

    /// Another actor's request has gone past the lane.
    mutating func share() {
        isShared = true
        bytes = sharedBytes
    }

    /// The first entry of a piece was answered after this time.
    mutating func note(trip: TimeAmount) {
        shortestTrip = min(trip, shortestTrip ?? trip)
        bytes = isShared ? sharedBytes : min(2 * bytes, Self.wideBytes)
    }

    private var sharedBytes: Int {
        let trips = Int((shortestTrip ?? .zero).nanoseconds / Self.tripPerNarrow.nanoseconds)
        return min(max(trips, 1) * Self.narrowBytes, Self.wideBytes)
    }
}
