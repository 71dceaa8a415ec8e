import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes

extension ReadRequest {
    /// Parses and validates a read request; only `batchGet` uses the body.
    init(target: RequestTarget, body: ByteBuffer, limits: HTTPLimits) throws(HTTPProblem) {
        guard target.route.kind == .read else { throw .notFound }
        let query = try ReadQuery(target, limits)
        isCacheable = target.route != .availabilityBatch
        // A list reports a mistake in its own parameters first, and any other read a mistake in its consistency.
        let list = try query.list(at: target.route, limits)
        consistency = try query.consistency()
        if let list { resource = list } else { resource = try target.resource(query, body, limits) }
    }
}

extension RequestTarget {
    /// Parses a read of the records that the request names.
    fileprivate func resource(
        _ query: ReadQuery,
        _ body: ByteBuffer,
        _ limits: HTTPLimits
    ) throws(HTTPProblem) -> ReadRequest.Resource {
        switch route {
        case .availability:
            guard !query.skus.isEmpty else { throw .invalid("sku", "is required") }
            return .availability(query.skus, at: query.location)
        case .availabilityBatch:
            let skus = try BatchGetBody.skus(in: body, max: limits.batchSKUsMax)
            return .availability(skus, at: query.location)
        case .item: return .item(try segment(0, "sku"))
        case .itemLocations:
            let sku: SKU = try segment(0, "sku")
            let (size, token) = (try query.pageSize(limits), query.others["page_token"])
            return .itemLocations(sku, try LocationPage(size: size, token: token, of: sku))
        case .location: return .location(try segment(0, "location"))
        case .stock:
            let location: LocationID = try segment(0, "location")
            let sku: SKU = try segment(1, "sku")
            guard let text = query.others["as_of"] else { return .stock(location, sku) }
            guard try query.consistency() == .stale else {
                throw .invalid("consistency", "can't be used with as_of")
            }
            return .stockAsOf(location, sku, try Parameter.moment(text))
        case .reservation: return .reservation(try segment(0, "reservation"))
        case .transfer: return .transfer(try segment(0, "transfer"))
        case .sale: return .sale(try segment(0, "sale"))
        case .store: return .store(try segment(0, "location"))
        default: return .offer(try segment(0, "location"), try segment(1, "sku"))
        }
    }

    private func segment<ID: ClientIdentifier>(
        _ index: Int,
        _ name: String
    ) throws(HTTPProblem) -> ID {
        guard let text = PercentEncoding.decode(segments[index]) else {
            throw .invalid(name, "is not percent-encoded UTF-8")
        }
        return try Parameter.identifier(text, name)
    }
}

/// Parses the requests for a page from the database: search, lists and history.
extension ReadQuery {
    /// Returns the requested page, or nil if the route is not such a list.
    fileprivate func list(
        at route: Route,
        _ limits: HTTPLimits
    ) throws(HTTPProblem) -> ReadRequest.Resource? {
        var token: String? { others["page_token"] }
        switch route {
        case .items: return .search(try search(limits))
        case .movements: return .history(try history(limits))
        case .locations: return .locations(pageSize: try pageSize(limits), token: token)
        case .stores, .conflicts:
            let table: StoreTable = route == .stores ? .stores(nil) : .conflicts(location)
            return .storeTable(table, pageSize: try pageSize(limits), token: token)
        default: return nil
        }
    }

    private func search(_ limits: HTTPLimits) throws(HTTPProblem) -> ItemSearch {
        var search = ItemSearch(
            text: others["q"],
            skuPrefix: others["sku_prefix"],
            pageSize: try pageSize(limits),
            pageToken: others["page_token"]
        )
        search.attributes = try searchAttributes()
        search.isForgiving = try choice("match", of: ["exact", "forgiving"]) == "forgiving"
        search.wantsFacets = try choice("facets", of: ["true", "false"]) == "true"
        search.product = others["product"]
        search.groupsProducts = try choice("group", of: ["product"]) != nil
        search.sort = try choice("sort")
        return search
    }

    private func history(_ limits: HTTPLimits) throws(HTTPProblem) -> HistoryQuery {
        let order: HistoryQuery.Order
        switch others["order"] {
        case nil, "newest_first": order = .newestFirst
        case "oldest_first": order = .oldestFirst
        default: throw .invalid("order", "must be newest_first or oldest_first")
        }
        return HistoryQuery(
            try subject(),
            order: order,
            from: try time("from"),
            until: try time("until"),
            pageSize: try pageSize(limits),
            pageToken: others["page_token"]
        )
    }

    private func subject() throws(HTTPProblem) -> HistoryQuery.Subject {
        let given = Route.subjects.map(\.name).filter { others[$0] != nil }
        guard let name = given.first, let text = others[name] else {
            switch (skus.first, location) {
            case (let sku?, let location?): return .level(sku, location)
            case (let sku?, nil): return .item(sku)
            case (nil, let location?): return .location(location)
            case (nil, nil): return .all
            }
        }
        guard given.count == 1, skus.isEmpty, location == nil else {
            throw .invalid(name, "can't be combined with another filter, other than from and until")
        }
        switch name {
        case "reservation": return .reservation(try Parameter.identifier(text, name))
        case "document":
            return .document(try Parameter.identifier(Reference.documentText(text), name))
        case "sale": return .sale(try Parameter.identifier(text, name))
        case "transfer": return .transfer(try Parameter.identifier(text, name))
        default: return .request(try Parameter.identifier(text, name))
        }
    }
}
