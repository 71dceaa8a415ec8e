import Access
import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import Reports
import SQLiteSupport
import SwiftProtobuf

/// The methods of the CostService.
extension LedgerServices {
    /// The number of rows in one message of a report.
    private static let costRowsPerMessage = 1_000

    func registerCosts(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        guard let reports else { return }
        router.method { (request: ProtoGetStockValueRequest, call) throws(InvalidRequest) in
            guard var wanted = try costRequest(request.selection, of: call) else { return }
            guard wanted.grouping != .day else {
                throw InvalidRequest(field: "selection.by", "must be a store, a product or a level")
            }
            let moment = try ValueMoment(request.asOf)
            if case .position(let position)? = moment { wanted.minPosition = position }
            stream(to: call) { [wanted] (send) async throws(QueryFailure) in
                let report = try await report(wanted, reports, queries) {
                    (reader) throws(DatabaseError) in
                    try reader.stockValue(
                        by: wanted.grouping,
                        at: moment,
                        onlyUncosted: request.onlyUncosted
                    )
                }
                var response = ProtoGetStockValueResponse()
                response.summary = ProtoCostSummary(report.value, report.progress)
                response.total = ProtoStockWorth(report.value.total)
                for chunk in Self.chunks(of: report.value, limit: wanted.limit) {
                    response.rows = try await reports.rows(chunk, in: report.groups).map(
                        ProtoStockWorth.init(row:)
                    )
                    try await send(response.wireBytes)
                }
            }
        }
        router.method { (request: ProtoGetCostsRequest, call) throws(InvalidRequest) in
            guard var wanted = try costRequest(request.selection, of: call) else { return }
            wanted.query.from = try CalendarDate(ifAny: request.from, "from").map { Day($0.days) }
            wanted.query.to = try CalendarDate(ifAny: request.to, "to").map { Day($0.days) }
            stream(to: call) { [wanted] (send) async throws(QueryFailure) in
                let report = try await report(wanted, reports, queries) {
                    (reader) throws(DatabaseError) in
                    try reader.costs(by: wanted.grouping, onlyShrinkage: request.onlyShrinkage)
                }
                let costs = report.value
                var response = ProtoGetCostsResponse()
                response.summary = ProtoCostSummary(costs.ranking, report.progress)
                response.total = ProtoCostFigures(costs.ranking.total)
                response.from =
                    CalendarDate(days: UInt32(clamping: report.period.lowerBound)).description
                response.to =
                    CalendarDate(days: UInt32(clamping: report.period.upperBound)).description
                (response.valueBefore, response.valueAfter) = (costs.valueBefore, costs.valueAfter)
                for chunk in Self.chunks(of: costs.ranking, limit: wanted.limit) {
                    response.rows = try await reports.rows(chunk, in: report.groups).map(
                        ProtoCostFigures.init(row:)
                    )
                    try await send(response.wireBytes)
                }
            }
        }
    }

    private struct CostRequest: Sendable {
        var query = ReportQuery(now: LogTime(microseconds: 0))
        var grouping: CostGrouping
        var limit: Int
        var consistency: Consistency
        var minPosition = Position(0)
        var deadline: NIODeadline
    }

    /// Reads a selection, or fails the call and returns nil if it names a location outside the caller's scope.
    private func costRequest(
        _ selection: ProtoCostSelection,
        of call: GRPCServerCall
    ) throws(InvalidRequest) -> CostRequest? {
        let number =
            selection.by == .unspecified
            ? CostGrouping.store.rawValue : UInt8(clamping: selection.by.rawValue)
        guard let grouping = CostGrouping(rawValue: number) else {
            throw InvalidRequest(field: "selection.by", "is not a value that this node knows")
        }
        var wanted = CostRequest(
            grouping: grouping,
            limit: selection.limit == 0 ? .max : Int(selection.limit),
            consistency: try Consistency(selection.consistency),
            deadline: deadline(of: call)
        )
        wanted.query.sku = try optional(selection.sku, "selection.sku")
        if !selection.group.isEmpty {
            wanted.query.itemGrouping = ItemGrouping(selection.group)
            guard wanted.query.itemGrouping != nil else {
                throw InvalidRequest(field: "selection.group", ItemGrouping.rule)
            }
            guard grouping == .product else {
                throw InvalidRequest(field: "selection.group", "needs the grouping by product")
            }
        }
        let (grant, location) = (viewer(of: call), try optionalLocation(selection.locationID))
        if let grant, let location, !grant.reaches(location) {
            authorizer?.recordDenial(.storeScope, of: grant, call.path, from: origin(of: call))
            call.fail(GRPCStatus(.outOfScope(grant)))
            return nil
        }
        wanted.query.locations = location.map { [$0] } ?? grant?.scope
        return wanted
    }

    /// Computes a report once the database is as fresh as requested, and the node has read its whole journal.
    private func report<Value: Sendable>(
        _ wanted: CostRequest,
        _ reports: ReportService,
        _ queries: any LedgerQueryService,
        _ compute: @escaping @Sendable (ReportReader) throws(DatabaseError) -> Value
    ) async throws(QueryFailure) -> Report<Value> {
        let read = await node.items([], wanted.consistency, wanted.deadline)
        let position = try read.mapError(QueryFailure.read).get().stamp.position
        let page = await withCheckedContinuation { continuation in
            queries.list(
                StoreTable.stores(nil),
                pageSize: 1,
                pageToken: nil,
                minPosition: max(position, wanted.minPosition),
                deadline: wanted.deadline
            ) { continuation.resume(returning: $0) }
        }
        var query = wanted.query
        query.now = try page.get().value.logTime
        while !Task.isCancelled {
            do { return try await reports.report(query, compute) } catch {
                guard case .summing = error else { throw error }
            }
        }
        throw .cancelled
    }

    /// Divides a report's first rows among messages, of which there is at least one.
    private static func chunks<Figures>(
        of ranking: CostRanking<Figures>,
        limit: Int
    ) -> [ArraySlice<CostRanking<Figures>.Row>] {
        let rows = ranking.rows.prefix(limit)
        return stride(from: 0, to: max(1, rows.count), by: costRowsPerMessage).map {
            rows.dropFirst($0).prefix(costRowsPerMessage)
        }
    }

    private typealias Send = @Sendable ([UInt8]) async throws(QueryFailure) -> Void

    /// Runs `produce` in a task that ends with the call; its `send` returns once the connection has capacity again.
    private func stream(
        to call: GRPCServerCall,
        _ produce: @escaping @Sendable (Send) async throws(QueryFailure) -> Void
    ) {
        let (handle, writable) = (
            call.handle, AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        )
        let task = Task {
            do throws(QueryFailure) {
                try await produce { (bytes) async throws(QueryFailure) in
                    handle.run { call in
                        call.send(ByteBuffer(bytes: bytes))
                        if call.isWritable { writable.continuation.yield() }
                    }
                    for await _ in writable.stream { return }
                    throw .cancelled
                }
                handle.run { $0.finish() }
            } catch {
                handle.fail(GRPCStatus(problem(error)))
            }
        }
        call.onEvent = { event in
            switch event {
            case .writable: writable.continuation.yield()
            case .cancelled, .draining: task.cancel()
            case .message, .requestsEnded: break
            }
        }
    }
}

extension ProtoCostSummary {
    fileprivate init(_ ranking: CostRanking<some Any>, _ progress: ReportProgress) {
        self.init()
        (currency, rowCount) = (ranking.currency ?? "", UInt64(ranking.rows.count))
        position = progress.position.rawValue
        historyStartUs = progress.historyStart?.microseconds ?? 0
    }
}

extension ValueMoment {
    fileprivate init?(_ proto: ProtoGetStockValueRequest.OneOf_AsOf?) throws(InvalidRequest) {
        switch proto {
        case .position(let position)?: self = .position(Position(position))
        case .timeUs(let time)?: self = .time(LogTime(microseconds: time))
        case .day(let text)?:
            guard let day = try CalendarDate(ifAny: text, "day") else { return nil }
            self = .endOf(day)
        case nil: return nil
        }
    }
}

extension CalendarDate {
    fileprivate init?(ifAny text: String, _ field: String) throws(InvalidRequest) {
        guard !text.isEmpty else { return nil }
        guard let day = CalendarDate(text) else {
            throw InvalidRequest(field: field, "must be a day such as 2026-11-25, in 1970 or later")
        }
        self = day
    }
}
