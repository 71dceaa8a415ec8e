package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Samples an item's total stock at evenly spaced times, oldest first and in one page.
///
/// Each point costs one lookup for each location, so a larger chain gets fewer points. Points whose history
/// was dropped are left out.
package struct LevelHistory: ListQuery {
    package struct Row: Equatable, Sendable {
        package var time: LogTime
        package var total: StockTotal
        package var measure: Measure
    }

    package static let pointCounts = 2...200
    private static let periodDefault = Milliseconds(30 * 86_400_000)

    package var sku: SKU
    /// The first point's time, by default 30 days before the last.
    package var from: LogTime?
    /// The last point's time, by default and at most the current time.
    package var until: LogTime?
    package var points: Int

    package init(sku: SKU, from: LogTime? = nil, until: LogTime? = nil, points: Int) {
        self.sku = sku
        self.from = from
        self.until = until
        self.points = points
    }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        guard Self.pointCounts.contains(points) else {
            let reason = "must be \(Self.pointCounts.lowerBound) to \(Self.pointCounts.upperBound)"
            throw LedgerQueryError.malformed(field: "points", reason: reason)
        }
        let item = try context.reader.knownItem(sku)
        let keys = try context.levels(of: item).map(\.key)
        let measure = try context.label(item).measure
        let history = HistoryReader(context.reader)
        let units = UnitHistory(of: try context.reader.item(item))
        var rows: [Row] = []
        var known: (end: UInt64, total: StockTotal)?
        for time in try times(locations: keys.count, context) {
            let end = try history.end(.time(time), context.header)
            var total = known?.total
            if try known.map({ try hasChanged(item, $0.end..<end, context) }) ?? true {
                total = try self.total(keys, before: end, history, units)
            }
            known = total.map { (end, $0) }
            if let total { rows.append(Row(time: time, total: total, measure: measure)) }
        }
        return context.page(rows)
    }

    private func times(locations: Int, _ context: ListContext) throws(LedgerQueryError) -> [LogTime]
    {
        if let from, let until, from > until {
            throw .malformed(field: "from", reason: "must not be later than until")
        }
        let last = min(until ?? context.now, context.now)
        let first = from ?? last.earlier(by: Self.periodDefault)
        guard first <= last else { return [] }
        let span = last.microseconds - first.microseconds
        // A chart has no next page, so it gets the work of several.
        let affordable = 4 * context.decodesLeft / (LevelList.pastLevelCost * max(1, locations))
        let steps = min(UInt64(max(2, min(points, affordable)) - 1), span)
        let offsets = (0..<steps).map { UInt64(UInt128(span) * UInt128($0) / UInt128(steps)) }
        return offsets.map { LogTime(microseconds: first.microseconds + $0) } + [last]
    }

    private func hasChanged(
        _ item: ItemKey,
        _ rows: Range<UInt64>,
        _ context: ListContext
    ) throws(DatabaseError) -> Bool {
        guard !rows.isEmpty else { return false }
        // The index doesn't have the rows of dropped volumes.
        if try rows.lowerBound <= context.reader.rows.cut().sequence,
            try rows.lowerBound <= context.reader.archive.dropped()
        {
            return true
        }
        let range = IndexTermRange(item)
        return try !context.reader.sequences(
            range,
            in: ClosedRange(rows),
            newestFirst: true,
            limit: 1
        ).isEmpty
    }

    /// Returns the sum of the levels before a journal row, or nil if that part of the history was dropped.
    private func total(
        _ keys: [LevelKey],
        before end: UInt64,
        _ history: HistoryReader,
        _ units: UnitHistory
    ) throws(DatabaseError) -> StockTotal? {
        var total = StockTotal()
        do throws(DatabaseError) {
            for key in keys {
                let level = try history.level(key, before: end) ?? StockLevel()
                try total.add(units.restated(level, after: end - 1))
            }
        } catch {
            guard error.code == .notKept else { throw error }
            return nil
        }
        return total
    }
}
