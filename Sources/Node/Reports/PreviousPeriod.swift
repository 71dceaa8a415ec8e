import Ledger
import SQLiteSupport

/// A kind of history that a comparison needs for all of the previous period.
package enum ComparedHistory: String, Sendable {
    case sales = "store_sale"
    case costs = "store_cost"
}

/// The same report for the equally long period that ends on the day before a report's own.
package struct PreviousPeriod<Value: Sendable>: Sendable {
    package var value: Value
    package var period: ClosedRange<Day>
    /// The day from which the selected stores have the compared history, or nil if they have none.
    package var recordedFrom: Day?
    /// Whether a store has yet to report sales of this period.
    package var isIncomplete: Bool
    /// Whether the report's own period has yet to end at some store, so that it is shorter than this one so far.
    package var isCurrentOpen: Bool

    /// Whether the period begins before the history does, so that its figures are too low to compare with.
    package var isPartial: Bool { recordedFrom.map { $0 > period.lowerBound } ?? true }
}

extension ReportReader {
    /// Computes a report for the previous period, if the query asks for a comparison.
    func previous<Value>(
        _ compute: (ReportReader) throws(DatabaseError) -> Value
    ) throws(DatabaseError) -> PreviousPeriod<Value>? {
        guard !query.comparing.isEmpty else { return nil }
        var earlier = self
        earlier.period = period.lowerBound - Day(period.count)...period.lowerBound - 1
        return PreviousPeriod(
            value: try compute(earlier),
            period: earlier.period,
            recordedFrom: try firstRecordedDay(),
            isIncomplete: !earlier.lateStores.isEmpty,
            isCurrentOpen: stores.contains { $0.calendar.day(of: query.now) <= period.upperBound }
        )
    }

    private func firstRecordedDay() throws(DatabaseError) -> Day? {
        var days: [Day] = []
        for history in query.comparing {
            var first: Day?
            try database.forEachRow(
                "SELECT day FROM \(history.rawValue) WHERE \(locationSelection()) ORDER BY day LIMIT 1"
            ) { first = $0.integer(0) }
            guard let first else { return nil }
            days.append(first)
        }
        // The day on which the dropped rows end has lost some of its own.
        if let start = try database.cursor().historyStart {
            days += stores.map { $0.calendar.day(of: start) + 1 }
        }
        return days.max()
    }
}

extension Array {
    /// Returns a ranking with a row for each key that only the previous period has, so that what stopped is listed too.
    ///
    /// The new rows score 0, and so come before the first row for which `isNegative` holds.
    func including(
        _ previous: Self,
        key: (Element) -> LevelKey,
        zeroed: (Element) -> Element,
        isNegative: (Element) -> Bool
    ) -> Self {
        let present = Set(map(key))
        var rows = self
        rows.insert(
            contentsOf: previous.filter { !present.contains(key($0)) }.map(zeroed),
            at: firstIndex(where: isNegative) ?? count
        )
        return rows
    }
}
