package import Ledger

/// The stores, the item and the days that a report covers.
package struct ReportQuery: Sendable {
    /// The maximum number of days in a period, about ten years.
    package static let daysMax: Int64 = 3_660

    /// The ledger's current time.
    package var now: LogTime
    /// The locations, or nil for all.
    package var locations: [LocationID]?
    package var sku: SKU?
    /// The first day, or nil to count `days` back from the last.
    package var from: Day?
    /// The last day, or nil for the latest of the stores' current days.
    package var to: Day?
    package var days: Int64 = 30
    /// How the rows of a ranking by item are added up further.
    package var itemGrouping: ItemGrouping?
    /// The history that a comparison with the previous period needs, or nothing for a report without one.
    package var comparing: [ComparedHistory] = []
    /// The time up to which the ledger has all sales, for each store that has an agent.
    package var knownThrough: [LocationID: LogTime] = [:]

    package init(now: LogTime) { self.now = now }
}

/// How much of the journal a report includes.
package struct ReportProgress: Equatable, Sendable {
    package var position: Position
    /// The share of the journal's rows that were read, which is 100 only if all were.
    package var percent: Int
    /// The time of the oldest row that the report includes, or nil if no row had been dropped.
    package var historyStart: LogTime?

    package var isCurrent: Bool { percent == 100 }
}

/// A store that has not reported all of a period.
package struct LateStore: Equatable, Sendable {
    package var location: Location
    /// The time up to which the ledger has its sales, or nil if the store has never reported all of them.
    package var knownThrough: LogTime?
    /// The days that may lack sales.
    package var days: ClosedRange<Day>
}

/// A report's result, with what a reader must know to judge it.
package struct Report<Value: Sendable>: Sendable {
    package var value: Value
    package var period: ClosedRange<Day>
    package var waitingFor: [LateStore]
    package var progress: ReportProgress
    package var groups: ItemGroups
    package var previous: PreviousPeriod<Value>?
}

/// A row of a ranking, whose item and location are keys until ``ReportService/labels(of:in:)`` looks them up.
///
/// A ranking can have millions of rows, of which most callers want a few.
package struct Ranked<Value: Sendable>: Sendable {
    package var key: LevelKey
    package var value: Value
}

/// The catalogue's data for a row of a ranking.
package struct RowLabel: Sendable {
    package var item: ItemSubject
    /// The location, or nil if the row is about several or none.
    package var location: Location?
    /// The current price at that location.
    package var price: Money?
}

extension Dictionary where Key == LevelKey, Value: Sendable {
    /// Returns the entries with the highest score first, and those with equal scores in the order of their keys.
    func ranked(by score: (Value) -> Int64) -> [Ranked<Value>] {
        map { (score: score($0.value), row: Ranked(key: $0.key, value: $0.value)) }
            .sorted { $0.score != $1.score ? $0.score > $1.score : $0.row.key < $1.row.key }
            .map { $0.row }
    }
}
