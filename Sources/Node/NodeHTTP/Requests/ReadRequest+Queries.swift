import HTTPCommon
import Ledger
import LedgerQueries
import NodeRoutes

/// Parses the requests that the database answers: search, lists and history.
extension ReadRequest {
    /// Parses `GET /v1/items`.
    static func search(_ target: RequestTarget, _ limits: HTTPLimits) throws(HTTPProblem) -> Self {
        let query = try ReadQuery(target, limits)
        var search = ItemSearch(
            text: query.others["q"],
            skuPrefix: query.others["sku_prefix"],
            pageSize: try query.pageSize(limits),
            pageToken: query.others["page_token"]
        )
        search.attributes = try query.searchAttributes()
        search.isForgiving = try query.choice("match", of: ["exact", "forgiving"]) == "forgiving"
        search.wantsFacets = try query.choice("facets", of: ["true", "false"]) == "true"
        search.product = query.others["product"]
        search.groupsProducts = try query.choice("group", of: ["product"]) != nil
        search.sort = try query.choice("sort")
        return try databaseQuery(.search(search), query)
    }

    /// Parses `GET /v1/locations`.
    static func locations(_ target: RequestTarget, _ limits: HTTPLimits) throws(HTTPProblem) -> Self
    {
        let query = try ReadQuery(target, limits)
        let size = try query.pageSize(limits)
        return try databaseQuery(
            .locations(pageSize: size, token: query.others["page_token"]),
            query
        )
    }

    /// Parses `GET /v1/movements`.
    static func movements(_ target: RequestTarget, _ limits: HTTPLimits) throws(HTTPProblem) -> Self
    {
        let query = try ReadQuery(target, limits)
        let order: HistoryQuery.Order
        switch query.others["order"] {
        case nil, "newest_first": order = .newestFirst
        case "oldest_first": order = .oldestFirst
        default: throw .invalid("order", "must be newest_first or oldest_first")
        }
        let history = HistoryQuery(
            try subject(query),
            order: order,
            from: try query.time("from"),
            until: try query.time("until"),
            pageSize: try query.pageSize(limits),
            pageToken: query.others["page_token"]
        )
        return try databaseQuery(.history(history), query)
    }

    /// Parses `GET /v1/stores` and `GET /v1/conflicts`.
    static func storeTable(
        _ target: RequestTarget,
        _ limits: HTTPLimits
    ) throws(HTTPProblem) -> Self {
        let query = try ReadQuery(target, limits)
        let table: StoreTable =
            target.route == .stores ? .stores(nil) : .conflicts(query.location)
        let size = try query.pageSize(limits)
        let token = query.others["page_token"]
        return try databaseQuery(.storeTable(table, pageSize: size, token: token), query)
    }

    private static func databaseQuery(
        _ resource: Resource,
        _ query: ReadQuery
    ) throws(HTTPProblem) -> Self {
        ReadRequest(
            resource: resource,
            consistency: try query.consistency(),
            isCacheable: true
        )
    }

    private static func subject(_ query: ReadQuery) throws(HTTPProblem) -> HistoryQuery.Subject {
        let given = Route.subjects.map(\.name).filter { query.others[$0] != nil }
        guard let name = given.first, let text = query.others[name] else {
            switch (query.skus.first, query.location) {
            case (let sku?, let location?): return .level(sku, location)
            case (let sku?, nil): return .item(sku)
            case (nil, let location?): return .location(location)
            case (nil, nil): return .all
            }
        }
        guard given.count == 1, query.skus.isEmpty, query.location == nil else {
            throw .invalid(name, "can't be combined with another filter, other than from and until")
        }
        switch name {
        case "reservation": return .reservation(try Parameter.identifier(text, name))
        case "document": return .document(try Parameter.identifier(text, name))
        case "sale": return .sale(try Parameter.identifier(text, name))
        case "transfer": return .transfer(try Parameter.identifier(text, name))
        default: return .request(try Parameter.identifier(text, name))
        }
    }
}
