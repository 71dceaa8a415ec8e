/// The maximum number of overdue holds that one entry ends before its own command runs.
///
/// When many holds expire at once, the leader's ticks end most of them, and requests proceed between the ticks.
/// All nodes must agree on these numbers, so changing them needs a new ``FeatureVersion``.
package struct ExpiryBatchSize {
    var holds: Int
    /// It ends with the hold that brings it to so many lines.
    var lines: Int
    var takesLongHolds = true

    /// Of a hold that isn't long.
    static let shortLinesMax = 64

    /// `isBehind`: the entry before has left holds that were due.
    package init(isPaced: Bool, isTick: Bool, isBehind: Bool) {
        if !isPaced {
            (holds, lines) = (LedgerLimits.expiriesPerEntryMax, .max)
        } else if isTick {
            (holds, lines) = (64, 4 * Self.shortLinesMax)
        } else {
            // One for each request keeps up with the holds that requests make, however seldom ticks get through.
            (holds, lines) = (isBehind ? 1 : 16, Self.shortLinesMax)
            takesLongHolds = !isBehind
        }
    }

    /// How many it ends for certain, if none has more lines than this.
    package func certainHolds(linesMax: Int) -> Int {
        guard takesLongHolds || linesMax <= Self.shortLinesMax else { return 0 }
        return min(holds, (lines - 1) / linesMax + 1)
    }
}

extension Reservation {
    /// Whether a request may leave it for a tick to end.
    var isLongHold: Bool { lines.count > ExpiryBatchSize.shortLinesMax }
}
