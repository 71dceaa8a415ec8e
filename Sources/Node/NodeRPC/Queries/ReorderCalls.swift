import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import Reports
import SQLiteSupport

/// The methods of the ReorderService.
extension LedgerServices {
    func registerReordering(in router: inout GRPCRouter) {
        guard let lists = node as? any ListService, let reports else { return }
        router.method { (request: ProtoListSuggestionsRequest, call) throws(InvalidRequest) in
            try listSuggestions(request, lists, reports, for: call)
        }
        router.method { (request: ProtoGetMinimumsRequest, call) throws(InvalidRequest) in
            try getMinimums(request, lists, for: call)
        }
    }

    private func listSuggestions(
        _ request: ProtoListSuggestionsRequest,
        _ lists: any ListService,
        _ reports: ReportService,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        let (location, viewer) = (try optionalLocation(request.locationID), viewer(of: call))
        if let location, let viewer, !viewer.reaches(location) {
            return call.fail(GRPCStatus(.outOfScope(viewer)))
        }
        let sku: SKU? = try optional(request.sku, "sku")
        guard request.pageSize <= ReorderSuggestion.pageSizeMax else {
            throw InvalidRequest(
                field: "page_size",
                "must be 1 to \(ReorderSuggestion.pageSizeMax)"
            )
        }
        let filters = ReorderSuggestion.Filter.allCases
        guard let filter = filters.first(where: { .init($0) == request.filter }) else {
            throw InvalidRequest(
                field: "filter",
                "\(request.filter.rawValue) is not a known filter"
            )
        }
        let (handle, deadline) = (call.handle, deadline(of: call))
        Task {
            do throws(QueryFailure) {
                let reorder = try ReorderQuery(
                    filter,
                    serviceLevel: request.serviceLevel == 0 ? nil : Int(request.serviceLevel),
                    coverDays: request.coverDays == 0 ? nil : Int64(request.coverDays),
                    size: sizeOrDefault(request.pageSize),
                    token: request.pageToken.isEmpty ? nil : request.pageToken
                )
                var (selection, stamp) = try await lists.reportQuery(
                    including: Position(optional: request.minPosition),
                    deadline
                )
                (selection.locations, selection.sku) = (location.map { [$0] } ?? viewer?.scope, sku)
                let report = try await reports.report(selection) { (reader) throws(DatabaseError) in
                    try reader.suggestions(reorder)
                }
                var response = ProtoListSuggestionsResponse()
                response.suggestions = report.value.rows.map(ProtoReorderSuggestion.init)
                response.nextPageToken = report.value.nextPageToken ?? ""
                response.stamp = ProtoReadStamp(stamp)
                handle.run { [bytes = response.wireBytes] in $0.respond(bytes) }
            } catch {
                handle.fail(GRPCStatus(problem(error)))
            }
        }
    }

    private func getMinimums(
        _ request: ProtoGetMinimumsRequest,
        _ lists: any ListService,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        guard request.levels.count <= LevelIdentifiers.perRequestMax else {
            throw InvalidRequest(
                field: "levels",
                "must be at most \(LevelIdentifiers.perRequestMax)"
            )
        }
        let levels = try request.levels.map { (level) throws(InvalidRequest) -> (SKU, LocationID) in
            (
                try identifier(level.sku, "levels.sku"),
                try identifier(level.locationID, "levels.location_id")
            )
        }
        let page = PageRequest(scope: viewer(of: call)?.scope, size: 1)
        let respond: QueryCompletion<ListPage<Quantity?>> = reply(to: call) {
            (read, response: inout ProtoGetMinimumsResponse) in
            for (index, minimum) in read.value.rows.enumerated() {
                response.minimums[UInt32(index)] = minimum
            }
        }
        let (position, deadline) = (Position(optional: request.minPosition), deadline(of: call))
        Task {
            let lookup = MinimumLookup(levels)
            respond(await lists.page(of: lookup, page, minPosition: position, deadline: deadline))
        }
    }
}

extension ListService {
    /// Waits until the database has a position, and returns a query at the ledger's time with the read's stamp.
    func reportQuery(
        including position: Position?,
        _ deadline: NIODeadline
    ) async throws(QueryFailure) -> (ReportQuery, ReadStamp) {
        let read = try await page(
            of: MinimumLookup([]),
            PageRequest(size: 1),
            minPosition: position,
            deadline: deadline
        ).get()
        return (ReportQuery(now: read.value.time), read.stamp)
    }
}
