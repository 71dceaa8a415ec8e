/// How many rows go into a call: as many as line and nodes get through in a given time.
///
/// A call that is too long for its line fails each time, and keeps the line from everybody else meanwhile.
package struct Portion: Sendable {
    /// Rows for the next call.
    package private(set) var rows: Int
    private let bounds: ClosedRange<Int>
    private let time: Duration

    /// It begins with the fewest.
    package init(_ bounds: ClosedRange<Int>, in time: Duration) {
        rows = bounds.lowerBound
        self.bounds = bounds
        self.time = time
    }

    /// A call with so many rows has ended after so long, whether it was answered or given up.
    package mutating func note(_ count: Int, took: Duration) {
        let fitting = Int(Double(count) * min(2, time / max(took, .nanoseconds(1))))
        // A short one that was quick, such as the last, says nothing against longer ones.
        let next = took > time ? min(rows, fitting) : max(rows, fitting)
        rows = min(max(next, bounds.lowerBound), bounds.upperBound)
    }
}
