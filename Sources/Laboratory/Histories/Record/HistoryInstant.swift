/// A reading of the single monotonic clock that timestamps a whole history.
///
/// Whether simulated or real, the clock must run at the true rate, because the nodes' staleness bounds are compared
/// with it.
package struct HistoryInstant: Hashable, Comparable, Sendable {
    /// Nanoseconds since an arbitrary origin, which is the same for the whole history.
    package let nanoseconds: UInt64

    package init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

    package static func < (left: Self, right: Self) -> Bool {
        left.nanoseconds < right.nanoseconds
    }

    /// Returns the instant `duration` nanoseconds earlier, clamped at zero.
    func earlier(by duration: UInt64) -> HistoryInstant {
        HistoryInstant(nanoseconds: nanoseconds < duration ? 0 : nanoseconds - duration)
    }
}
