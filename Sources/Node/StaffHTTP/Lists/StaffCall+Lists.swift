import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes
import Shapes

/// Answers the routes of lists, always within the caller's locations.
extension StaffCall {
    /// The number of rows that an export reads at a time.
    private static let exportRows = 500
    /// The number of rows up to which each part of `GET /v1/attention` counts, and the number that it shows.
    private static let attentionRows = (counted: 100, shown: 5)

    /// Returns a page of a list as JSON, or the whole list as a CSV file.
    func list<Query: ListQuery>(
        _ list: Query,
        as table: ListTable<Query.Row>
    ) async throws(HTTPProblem) -> HTTPResponse {
        let (size, wantsCSV) = (try query.pageSize(limits), try wantsCSV)
        // An export reads its first page before it responds, so that a bad request gets a proper error.
        let first = try await page(
            of: list,
            size: wantsCSV ? Self.exportRows : size,
            token: query.others["page_token"],
            minPosition: try await minPosition()
        )
        guard wantsCSV else {
            let body: JSONValue = [
                table.name: json(first.value.rows, as: table),
                "nextPageToken": .text(first.value.nextPageToken),
                "time": .string(first.value.time.rfc3339),
            ]
            return .json(body, stamp: first.stamp)
        }
        return csv(named: table.name + ".csv", headings: table.headings) { send in
            var current = first.value
            while true {
                try await send(current.rows.flatMap(table.records))
                guard let token = current.nextPageToken else { return }
                current = try await page(of: list, size: Self.exportRows, token: token).value
            }
        }
    }

    /// Returns the first rows of each list of things that need attention.
    func attention() async throws(HTTPProblem) -> HTTPResponse {
        let minPosition = try await minPosition()
        // The first read is the oldest, so its stamp holds for all.
        var oldest: (stamp: ReadStamp, time: LogTime)?
        func part<Query: ListQuery>(
            _ list: Query,
            _ table: ListTable<Query.Row>
        ) async throws(HTTPProblem) -> JSONValue {
            let size = Self.attentionRows.counted
            let read = try await page(of: list, size: size, token: nil, minPosition: minPosition)
            oldest = oldest ?? (read.stamp, read.value.time)
            return [
                "count": .integer(Int64(read.value.rows.count)),
                "more": .bool(read.value.nextPageToken != nil),
                "first": json(read.value.rows.prefix(Self.attentionRows.shown), as: table),
            ]
        }
        let parts: JSONValue = [
            "conflicts": try await part(ConflictList(), .conflicts),
            "silentStores": try await part(LocationList(only: .silent), .locations),
            "unhealthySources": try await part(LocationList(only: .unhealthy), .locations),
            "ordersAtRisk": try await part(OrderList(.only(.atRisk)), .orders),
            "pickUpsToSend": try await part(OrderList(.only(.toSend)), .orders),
            "moneyDue": try await part(OrderList(.only(.due)), .orders),
            "moneyOwed": try await part(OrderList(.only(.owed)), .orders),
            "orders": try await part(OrderList(.open), .orders),
            "overdueTransfers": try await part(TransferList(.overdue), .transfers),
            "transfersToShip": try await part(TransferList(.toShip), .transfers),
            "latePurchases": try await part(LatePurchaseOrderList.now, .purchaseOrders),
            "atMinimum": try await part(LevelList(filter: .atMinimum), .levels),
            "soldOut": try await part(LevelList(filter: .soldOut), .levels),
        ]
        return .json(parts + ["time": .text(oldest?.time.rfc3339)], stamp: oldest?.stamp)
    }

    private func json<Row>(_ rows: some Sequence<Row>, as table: ListTable<Row>) -> JSONValue {
        let style = Presentation.http(measures)
        return .array(rows.map { table.json($0, style) })
    }

    func page<Query: ListQuery>(
        of list: Query,
        size: Int,
        token: String?,
        minPosition: Position? = nil
    ) async throws(HTTPProblem) -> Stamped<ListPage<Query.Row>> {
        if let location = query.location { try checkReaches(location) }
        guard let service = node as? any ListService else { throw HTTPProblem(.notReady) }
        let request = PageRequest(scope: scope, location: query.location, size: size, token: token)
        // Staff would rather wait behind other queries than retry, and a refusal would cut off an export.
        let deadline = NIODeadline.now() + limits.listener.clientTimeout
        return try await service.page(
            of: list,
            request,
            minPosition: minPosition,
            deadline: deadline
        )
        .mapError { HTTPProblem($0) }.get()
    }
}
