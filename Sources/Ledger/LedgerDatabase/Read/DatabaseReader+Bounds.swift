package import Ledger
package import SQLiteSupport

/// Finds journal rows by time or by log position, using binary search because the journal is sorted by both.
extension DatabaseReader {
    /// Returns the range of rows with times from `from` up to but excluding `until`, or nil if there are none.
    package func bounds(
        from: LogTime?,
        until: LogTime?,
        through last: UInt64
    ) throws(DatabaseError) -> ClosedRange<UInt64>? {
        var first: UInt64 = 1
        var end = last + 1
        if let from { first = try firstRow(.time, from: from.microseconds, through: last) }
        if let until { end = try firstRow(.time, from: until.microseconds, through: last) }
        return first < end ? first...end - 1 : nil
    }

    /// Returns the first journal row whose position is after `position`, or `last + 1` if there is none.
    package func firstRow(
        after position: Position,
        through last: UInt64
    ) throws(DatabaseError) -> UInt64 {
        guard position.rawValue < UInt64(Int64.max) else { return last + 1 }
        return try firstRow(.position, from: position.rawValue + 1, through: last)
    }

    /// Returns the first journal row whose position or time is at least `value`.
    package func firstRow(
        _ scale: JournalPoint.Scale,
        from value: UInt64,
        through last: UInt64
    ) throws(DatabaseError) -> UInt64 {
        let cut = try rows.cut()
        if cut.sequence > 0, value <= cut[scale] { return try firstCutRow(scale, from: value) }
        var low = cut.sequence + 1
        var high = last + 1
        while low < high {
            let middle = low + (high - low) / 2
            if try point(of: middle)[scale] < value { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
