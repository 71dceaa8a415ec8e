import GRPCWire
import Ledger
import LedgerAPI
import LedgerDatabase
import LedgerQueries
import NodeInterface
import SwiftProtobuf

/// The gRPC methods that query the journal and the database.
extension LedgerServices {
    /// Registers the query methods, if the node has a `LedgerQueryService`.
    func registerQueries(in router: inout GRPCRouter) {
        guard let queries else { return }
        registerHistory(of: queries, in: &router)
        registerTables(of: queries, in: &router)
        registerRetention(of: queries, in: &router)
        registerOrders(of: queries, in: &router)
        registerPurchasing(in: &router)
        registerCosts(of: queries, in: &router)
        registerWatch(queries, in: &router)
        registerVerify(queries, in: &router)
        registerBackup(queries, in: &router)
        registerStoreLists(of: queries, in: &router)
        registerReplay(of: queries, in: &router)
    }

    private func registerHistory(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        register(ServicePath.listHistory, ProtoListHistoryRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let (viewer, measures) = (viewer(of: call), node.measures)
            let query = try HistoryQuery(request)
            queries.history(
                query,
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<HistoryPage>) -> ProtoListHistoryResponse in
                    var response = ProtoListHistoryResponse()
                    response.entries = read.value.shown(to: viewer).entries.map { entry in
                        ProtoJournalEntry(entry) { measures[$0] }
                    }
                    response.nextPageToken = read.value.nextPageToken ?? ""
                    response.stamp = ProtoReadStamp(read.stamp)
                    return response
                }
            )
        }
        register(ServicePath.getStockAsOf, ProtoGetStockAsOfRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let moment: AsOf
            switch request.asOf {
            case .position(let position): moment = .position(Position(position))
            case .timeUs(let time): moment = .time(LogTime(microseconds: time))
            case nil: throw InvalidRequest(field: "as_of", "is required")
            }
            let sku: SKU = try identifier(request.sku, "sku")
            queries.levels(
                sku,
                at: try optionalLocation(request.locationID),
                asOf: moment,
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<LevelsAsOf>) -> ProtoGetStockAsOfResponse in
                    var response = ProtoGetStockAsOfResponse()
                    response.levels = read.value.levels.map(ProtoStockLevel.init)
                    response.position = read.value.position.rawValue
                    response.stamp = ProtoReadStamp(read.stamp)
                    return response
                }
            )
        }
    }

    private func registerTables(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        register(ServicePath.searchItems, ProtoSearchItemsRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            queries.searchItems(
                ItemSearch(request),
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<ItemPage>) -> ProtoSearchItemsResponse in
                    var response = ProtoSearchItemsResponse()
                    response.items = read.value.items.flatMap {
                        read.value.variants[$0.product] ?? [$0]
                    }.map(ProtoItem.init)
                    response.nextPageToken = read.value.nextPageToken ?? ""
                    response.stamp = ProtoReadStamp(read.stamp)
                    return response
                }
            )
        }
        register(ServicePath.listTable, ProtoListTableRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let table = try LedgerTable(request.table)
            if table != .locations, let refusal = admit(call, to: .books) {
                return call.fail(refusal)
            }
            let viewer = viewer(of: call)
            queries.list(
                table,
                pageSize: request.pageSize == 0
                    ? HistoryQuery.pageSizeDefault : Int(request.pageSize),
                pageToken: request.pageToken.isEmpty ? nil : request.pageToken,
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<LedgerTablePage>) -> ProtoListTableResponse in
                    var response = ProtoListTableResponse(read.value.rows.shown(to: viewer))
                    response.nextPageToken = read.value.nextPageToken ?? ""
                    response.stamp = ProtoReadStamp(read.stamp)
                    return response
                }
            )
        }
    }

    private func registerRetention(of queries: any LedgerQueryService, in router: inout GRPCRouter)
    {
        register(ServicePath.getSettings, ProtoGetSettingsRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            node.find(
                .settings,
                consistency: try Consistency(request.consistency),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<LedgerSettings?>) -> Result<ProtoGetSettingsResponse, Problem> in
                    var response = ProtoGetSettingsResponse()
                    response.timeZone = read.value?.timeZone ?? ""
                    response.currency = read.value?.currency ?? ""
                    response.stamp = ProtoReadStamp(read.stamp)
                    return .success(response)
                }
            )
        }
        register(ServicePath.getRetention, ProtoGetRetentionRequest.self, in: &router) {
            (_, call) throws(InvalidRequest) in
            queries.retention(
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read: Stamped<RetentionReport>) -> ProtoGetRetentionResponse in
                    let report = read.value
                    var response = ProtoGetRetentionResponse()
                    response.days = report.retention.days
                    response.horizonUs = report.retention.horizon.microseconds
                    response.rowsInDatabase = report.rowsLive
                    response.rowsInVolumes = report.rowsCut - report.rowsDropped
                    response.rowsDropped = report.rowsDropped
                    response.directory = report.directory
                    response.volumes = UInt32(clamping: report.volumes)
                    response.volumesMissing = UInt32(clamping: report.missing.count)
                    response.stamp = ProtoReadStamp(read.stamp)
                    return response
                }
            )
        }
    }

    /// Returns a completion for a query that responds to the call with the encoded result, or fails the call.
    func reply<Value: Sendable, Response: SwiftProtobuf.Message>(
        to call: GRPCServerCall,
        _ respond: @escaping @Sendable (Value) -> Response
    ) -> @Sendable (Result<Value, QueryFailure>) -> Void {
        let (handle, measures) = (call.handle, node.measures)
        return { answer in
            // Encode on the reader thread, so that large pages don't block the connections' event loop.
            let bytes = answer.mapError(problem).map { measures.labelled(respond($0)).wireBytes }
            handle.run { call in
                switch bytes {
                case .success(let bytes): call.respond(bytes)
                case .failure(let problem): call.fail(GRPCStatus(problem))
                }
            }
        }
    }

    /// Converts a query failure into an error for the client.
    func problem(_ failure: QueryFailure) -> Problem {
        switch failure {
        case .read(let failure): problem(failure)
        case .malformed(let field, let reason): Problem(InvalidRequest(field: field, reason))
        case .itemNotFound(let sku): Problem(.itemNotFound(sku))
        case .locationNotFound(let id): Problem(.locationNotFound(id))
        case .ahead(let applied):
            .sessionAhead(applied: applied, retryDelay: limits.retryDelay)
        case .notKept(let text): Problem(reason: .notKept, message: text)
        case .summing(let percent): .summing(percent: percent, retryDelay: limits.retryDelay)
        case .store(let text): .unreadable(text)
        case .cancelled: .notReady(retryDelay: limits.retryDelay)
        }
    }
}

extension Position {
    /// Converts a protobuf field in which 0 means "no position".
    init?(optional number: UInt64) {
        guard number > 0 else { return nil }
        self.init(number)
    }
}
