import Foundation
import GRPCWire
import Ledger
import LedgerAPI
import LedgerDatabase
import LedgerQueries
import NodeInterface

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
        router.method { (request: ProtoListHistoryRequest, call) throws(InvalidRequest) in
            let (viewer, measures) = (viewer(of: call), node.measures)
            let query = try HistoryQuery(request)
            queries.history(
                query,
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout ProtoListHistoryResponse) in
                    response.entries = read.value.shown(to: viewer).entries.map { entry in
                        ProtoJournalEntry(entry) { measures[$0] }
                    }
                    response.nextPageToken = read.value.nextPageToken ?? ""
                }
            )
        }
        router.method { (request: ProtoGetStockAsOfRequest, call) throws(InvalidRequest) in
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
                completion: reply(to: call) { (read, response: inout ProtoGetStockAsOfResponse) in
                    response.levels = read.value.levels.map(ProtoStockLevel.init)
                    response.position = read.value.position.rawValue
                }
            )
        }
    }

    private func registerTables(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        router.method { (request: ProtoSearchItemsRequest, call) throws(InvalidRequest) in
            queries.searchItems(
                ItemSearch(request),
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout ProtoSearchItemsResponse) in
                    response.items = read.value.items.flatMap {
                        read.value.variants[$0.product] ?? [$0]
                    }.map(ProtoItem.init)
                    response.nextPageToken = read.value.nextPageToken ?? ""
                }
            )
        }
        router.method { (request: ProtoListTableRequest, call) throws(InvalidRequest) in
            let table = try LedgerTable(request.table)
            if table != .locations, let refusal = admit(call, to: .books) {
                return call.fail(refusal)
            }
            let viewer = viewer(of: call)
            queries.list(
                table,
                pageSize: sizeOrDefault(request.pageSize),
                pageToken: request.pageToken.isEmpty ? nil : request.pageToken,
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout ProtoListTableResponse) in
                    response.setRows(read.value.rows.shown(to: viewer))
                    response.nextPageToken = read.value.nextPageToken ?? ""
                }
            )
        }
    }

    private func registerRetention(of queries: any LedgerQueryService, in router: inout GRPCRouter)
    {
        router.method { (request: ProtoGetSettingsRequest, call) throws(InvalidRequest) in
            try find(.settings, request, for: call) { read, response in
                response.timeZone = read.value?.timeZone ?? ""
                response.currency = read.value?.currency ?? ""
                response.requestMinutes = read.value?.requestMinutes ?? 0
                response.backingDays = read.value?.backingDays ?? 0
                response.dailyCounts = read.value?.dailyCounts ?? 0
                response.shopName = read.value?.shopName ?? ""
                response.logo = Data(read.value?.logo.bytes ?? [])
                response.imageHosts = read.value?.imageHosts ?? ""
            }
        }
        router.method { (_: ProtoGetRetentionRequest, call) throws(InvalidRequest) in
            queries.retention(
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout ProtoGetRetentionResponse) in
                    let report = read.value
                    response.days = report.retention.days
                    response.horizonUs = report.retention.horizon.microseconds
                    response.rowsInDatabase = report.rowsLive
                    response.rowsInVolumes = report.rowsCut - report.rowsDropped
                    response.rowsDropped = report.rowsDropped
                    response.directory = report.directory
                    response.volumes = UInt32(clamping: report.volumes)
                    response.volumesMissing = UInt32(clamping: report.missing.count)
                }
            )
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
