import Ledger

/// Decides whether so many products fall to zero without a sale that a mistake is likely, such as a wrong import.
struct EmptyingGuard: Sendable {
    /// Fewer products than this are never held back, so that a small catalogue can be corrected.
    private static let countMin = 10
    private static let window = Milliseconds(3_600_000)

    let percentMax: Int
    private(set) var isHolding: Bool
    /// The products that were emptied since `windowStart`.
    private var emptied = 0
    private var windowStart = LogTime(microseconds: 0)

    init(percentMax: Int, isHolding: Bool) {
        (self.percentMax, self.isHolding) = (percentMax, isHolding)
    }

    /// Begins or ends the hold, given all products that wait to be emptied.
    mutating func review(waiting: Int, inStock: @autoclosure () -> Int, at now: LogTime) {
        if now >= windowStart.advanced(by: Self.window) { (windowStart, emptied) = (now, 0) }
        if isHolding, waiting >= Self.countMin { return }
        let count = waiting + emptied
        isHolding =
            waiting > 0 && count >= Self.countMin
            && count * 100 > (inStock() + emptied) * percentMax
    }

    mutating func noteEmptied() { emptied += 1 }

    mutating func release() { (isHolding, emptied) = (false, 0) }
}
