import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import SwiftProtobuf

/// The gRPC methods that list stores, their conflicts, allotments and other rows.
extension LedgerServices {
    func registerStoreLists(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        list(of: queries, in: &router) {
            (request: ProtoListStoresRequest) throws(InvalidRequest) in
            .stores(try optionalLocation(request.locationID))
        } respond: { rows, response in
            if case .stores(let reports) = rows {
                response.stores = reports.map(ProtoStoreReport.init)
            }
        }
        list(of: queries, in: &router) {
            (request: ProtoListConflictsRequest) throws(InvalidRequest) in
            .conflicts(try optionalLocation(request.locationID))
        } respond: { rows, response in
            if case .conflicts(let rows) = rows {
                response.conflicts = rows.map { ProtoConflict($0.key, $0.conflict) }
            }
        }
        list(of: queries, in: &router) {
            (request: ProtoListQuarantinedRequest) throws(InvalidRequest) in
            .quarantined(try optionalLocation(request.locationID))
        } respond: { rows, response in
            if case .quarantined(let facts) = rows {
                response.facts = facts.map(ProtoQuarantinedFact.init)
            }
        }
        list(of: queries, in: &router) {
            (request: ProtoListAllotmentsRequest) throws(InvalidRequest) in
            .allotments(try identifier(request.locationID, "location_id"))
        } respond: { rows, response in
            if case .allotments(let views) = rows {
                response.allotments = views.map(ProtoAllotment.init)
            }
        }
        list(of: queries, in: &router) {
            (request: ProtoListStoreRowsRequest) throws(InvalidRequest) in
            try StoreTable(
                request.table,
                at: try identifier(request.locationID, "location_id")
            )
        } respond: { rows, response in
            switch rows {
            case .levels(let rows): response.levels = rows.map(ProtoStockLevel.init)
            case .offers(let rows): response.offers = rows.map(ProtoOffer.init)
            case .reservations(let rows):
                response.reservations = rows.map(ProtoReservation.withRecipient)
            case .transfers(let rows): response.transfers = rows.map(ProtoTransfer.init)
            case .stores, .conflicts, .quarantined, .allotments: break
            }
        }
    }

    private func list<Request: PagedRequest>(
        of queries: any LedgerQueryService,
        in router: inout GRPCRouter,
        _ table: @escaping @Sendable (Request) throws(InvalidRequest) -> StoreTable,
        respond: @escaping @Sendable (StoreRows, inout Request.Response) -> Void
    ) where Request.Response: PagedResponse {
        router.method { (request: Request, call) throws(InvalidRequest) in
            let viewer = viewer(of: call)
            queries.list(
                try table(request),
                pageSize: sizeOrDefault(request.pageSize),
                pageToken: request.pageToken.isEmpty ? nil : request.pageToken,
                minPosition: Position(optional: request.minPosition),
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout Request.Response) in
                    respond(read.value.shown(to: viewer).rows, &response)
                    response.nextPageToken = read.value.nextPageToken ?? ""
                }
            )
        }
    }
}

extension StoreTable {
    fileprivate init(
        _ proto: ProtoListStoreRowsRequest.Table,
        at location: LocationID
    ) throws(InvalidRequest) {
        switch proto {
        case .levels: self = .levels(location)
        case .offers: self = .offers(location)
        case .openReservations: self = .openReservations(location)
        case .openTransfers: self = .openTransfers(location)
        case .unspecified: throw InvalidRequest(field: "table", "is required")
        case .UNRECOGNIZED(let number):
            throw InvalidRequest(field: "table", "\(number) is not a known table")
        }
    }
}

extension ProtoStoreReport {
    fileprivate init(_ report: StoreReport) {
        self.init()
        agent = ProtoStoreAgent(report.agent)
        openConflicts = UInt32(clamping: report.openConflicts)
        quarantined = UInt32(clamping: report.quarantined)
    }
}
