public import Ledger
import LedgerAPI
import SwiftProtobuf
import Synchronization

/// Selects the rows of a report about costs.
public struct CostSelection: Equatable, Sendable {
    /// What one row stands for.
    public var grouping: CostGrouping
    /// How the rows of ``CostGrouping/product`` are added up further, or nil for a row for each item.
    public var group: ItemGrouping?
    /// The only location to include, or nil for all.
    public var location: LocationID?
    /// The only item to include, or nil for all.
    public var sku: SKU?
    /// The maximum number of rows, or nil for all.
    public var limit: Int?

    /// Creates a selection, which by default has all rows.
    public init(
        by grouping: CostGrouping,
        group: ItemGrouping? = nil,
        at location: LocationID? = nil,
        sku: SKU? = nil,
        limit: Int? = nil
    ) {
        self.grouping = grouping
        self.group = group
        self.location = location
        self.sku = sku
        self.limit = limit
    }
}

/// A report about costs, with amounts in minor units of its currency.
public struct CostReport<Figures: Equatable & Sendable>: Equatable, Sendable {
    /// The currency, or nil if the ledger has no cost yet.
    public var currency: String?
    /// The figures of all rows together, including those beyond the limit.
    public var total: Figures
    /// The rows, up to the selection's limit.
    public var rows: [CostRow<Figures>]
    /// The number of rows in the report, before the selection's limit.
    public var rowCount: Int
    /// The last log position that the node had read.
    public var position: Position
    /// The start of the history, if the node has dropped older rows.
    public var historyStart: LogTime?
}

/// The flows of value in a period, with the stock's value on hand and in transit before and after it.
public struct PeriodCostReport: Equatable, Sendable {
    /// The flows of value.
    public var report: CostReport<CostFigures>
    /// The first day of the period.
    public var from: CalendarDate
    /// The last day of the period.
    public var to: CalendarDate
    /// The value at the start of the first day.
    public var valueBefore: Int64
    /// The value at the end of the last day.
    public var valueAfter: Int64
}

/// The cost and the value of stock.
extension EstoqueClient {
    /// Gives a cost to uncosted stock, or with `revalues` to all of it, and returns the levels that it changed.
    public func setOpeningCost(
        _ lines: [SetOpeningCost.Line],
        revalues: Bool = false,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.setOpeningCost(SetOpeningCost(lines: lines, revalues: revalues)), id)
    }

    /// Returns the stock's value at a moment, or now, with the largest value first.
    public func stockValue(
        _ selection: CostSelection,
        asOf moment: ValueMoment? = nil,
        onlyUncosted: Bool = false,
        _ consistency: ReadConsistency = .stale
    ) async throws(EstoqueError) -> CostReport<StockWorth> {
        var query = ProtoGetStockValueRequest()
        query.selection = ProtoCostSelection(selection, consistency)
        query.onlyUncosted = onlyUncosted
        switch moment {
        case .position(let position)?: query.position = position.rawValue
        case .time(let time)?: query.timeUs = time.microseconds
        case .endOf(let day)?: query.day = day.description
        case nil: break
        }
        let (last, rows) = try await collect(query) { $0.rows.map(\.row) }
        return CostReport(last.summary, total: last.total.row.figures, rows: rows)
    }

    /// Returns the cost of sales, the margin and the shrinkage of a period, by default the last 30 days.
    public func costs(
        _ selection: CostSelection,
        from: CalendarDate? = nil,
        to: CalendarDate? = nil,
        onlyShrinkage: Bool = false,
        _ consistency: ReadConsistency = .stale
    ) async throws(EstoqueError) -> PeriodCostReport {
        var query = ProtoGetCostsRequest()
        query.selection = ProtoCostSelection(selection, consistency)
        (query.from, query.to) = (from?.description ?? "", to?.description ?? "")
        query.onlyShrinkage = onlyShrinkage
        let (last, rows) = try await collect(query) { $0.rows.map(\.row) }
        return PeriodCostReport(
            report: CostReport(last.summary, total: last.total.row.figures, rows: rows),
            from: try readable(CalendarDate(last.from)),
            to: try readable(CalendarDate(last.to)),
            valueBefore: last.valueBefore,
            valueAfter: last.valueAfter
        )
    }

    /// Returns the last message of a report, and the rows of all its messages.
    private func collect<Query: MethodRequest, Row: Sendable>(
        _ query: Query,
        rows: @escaping @Sendable (Query.Response) -> [Row]
    ) async throws(EstoqueError) -> (last: Query.Response, rows: [Row]) {
        let received = Mutex<(last: Query.Response?, rows: [Row])>((nil, []))
        try await stream(query, isRepeatable: true) { part in
            received.withLock {
                $0.last = part
                $0.rows += rows(part)
            }
            return true
        }
        let all = received.withLock { $0 }
        return (try readable(all.last), all.rows)
    }
}

extension CostReport {
    fileprivate init(_ summary: ProtoCostSummary, total: Figures, rows: [CostRow<Figures>]) {
        self.init(
            currency: summary.currency.isEmpty ? nil : summary.currency,
            total: total,
            rows: rows,
            rowCount: Int(clamping: summary.rowCount),
            position: Position(summary.position),
            historyStart: summary.historyStartUs == 0
                ? nil : LogTime(microseconds: summary.historyStartUs)
        )
    }
}

extension ProtoCostSelection {
    fileprivate init(_ selection: CostSelection, _ consistency: ReadConsistency) {
        self.init()
        by = Grouping(rawValue: Int(selection.grouping.rawValue)) ?? .unspecified
        (locationID, sku) = (selection.location?.text ?? "", selection.sku?.text ?? "")
        group = selection.group?.description ?? ""
        limit = UInt32(clamping: selection.limit ?? 0)
        self.consistency = ProtoConsistency(consistency)
    }
}
