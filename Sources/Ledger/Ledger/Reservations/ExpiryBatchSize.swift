/// The maximum number of overdue holds that one entry ends before its own command runs.
///
/// When many holds expire at once, the leader's ticks end most of them, and requests proceed between the ticks.
/// All nodes must agree on these numbers, so changing them needs a new ``FeatureVersion``.
package struct ExpiryBatchSize {
    var holds: Int
    /// The line budget; the batch ends with the hold that brings its total number of lines to this value.
    var lines: Int
    var takesLongHolds = true

    /// The maximum number of lines of a short hold; a hold with more lines is called long.
    static let shortLinesMax = 64

    /// Chooses the batch size for an entry; `isBehind` is true if the previous entry left overdue holds.
    package init(isPaced: Bool, isTick: Bool, isBehind: Bool) {
        if !isPaced {
            (holds, lines) = (LedgerLimits.expiriesPerEntryMax, .max)
        } else if isTick {
            (holds, lines) = (64, 4 * Self.shortLinesMax)
        } else {
            // Expiring one hold per request keeps up with the holds that requests create, however rare ticks are.
            (holds, lines) = (isBehind ? 1 : 16, Self.shortLinesMax)
            takesLongHolds = !isBehind
        }
    }

    /// Returns the number of overdue holds that the entry is sure to expire if none has more than `linesMax` lines.
    package func certainHolds(linesMax: Int) -> Int {
        guard takesLongHolds || linesMax <= Self.shortLinesMax else { return 0 }
        return min(holds, (lines - 1) / linesMax + 1)
    }
}

extension Reservation {
    /// Whether the hold has so many lines that a request may leave its expiry to the leader's next tick.
    var isLongHold: Bool { lines.count > ExpiryBatchSize.shortLinesMax }
}
