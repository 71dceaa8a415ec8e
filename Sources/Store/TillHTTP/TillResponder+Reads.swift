import Access
import AgentCore
import Barcodes
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import Shapes
import Synchronization

/// The read routes of the till's API.
extension TillResponder {
    func read(
        _ route: TillRoute,
        _ query: ArraySlice<UInt8>,
        as role: NamedRole?
    ) async throws -> Reply {
        let listQuery = try ListQuery(query, route, limits)
        let measures = measures
        var body = ByteBuffer()
        /// Ends a page of `count` rows, which names its last row only if the page is full.
        func endPage(of count: Int, last: String?) {
            body.writeText(",\"nextAfter\":", count < listQuery.limit ? nil : last)
            body.writeStaticString("}")
        }
        switch route {
        case .items:
            let found = try await agent.items(
                matching: listQuery.text,
                limit: listQuery.limit,
                groupsVariants: listQuery.groupsVariants
            )
            body.writeList("{\"items\":", found) { $0.writeTillStock($1) }
            body.writeStaticString("}")
        case .item(let sku):
            let scan = try await agent.scanned(sku.text)
            // This route can't give a label's weight or price, so its callers would charge for a whole unit.
            guard let stock = scan.stock, let units = scan.unitsOfCode else {
                throw HTTPProblem(
                    .itemNotFound,
                    detail: "item \(sku) is not in the store's catalogue"
                )
            }
            body.writeTillStock(stock, units: units)
        case .stockElsewhere(let sku):
            body.writeList("{\"locations\":", try await stockElsewhere(of: sku)) { body, stock in
                body.writeText("{\"location\":", stock.location.text)
                body.writeNumber("available", stock.units)
                body.writeStaticString("}")
            }
            body.writeStaticString("}")
        case .scan:
            guard !listQuery.text.isEmpty else { throw HTTPProblem.invalid("code", "is required") }
            let year = Int(Self.now().rfc3339.prefix(4)) ?? 2000
            body.writeScan(try await agent.scanned(listQuery.text), inYear: year)
        case .sale(let number):
            body.writeBasket(try await basket(numbered: number), measures)
        case .locations:
            let found = try await locations()
            body.writeList("{\"locations\":", found) { $0.writeJSONString($1.id.text) }
            body.writeList(",\"names\":", found) { $0.writeJSONString($1.name) }
            body.writeStaticString("}")
        case .day(let text):
            body.writeTakings(try await agent.takings(of: TillBody.day(text, "day")))
        case .receipts(let day):
            let page = try await agent.receipts(
                of: TillBody.day(day, "day"),
                before: listQuery.after.flatMap { Int64($0) },
                limit: listQuery.limit
            )
            body.writeList("{\"receipts\":", page.receipts) { $0.writeTillReceipt($1, measures) }
            body.writeText(",\"nextAfter\":", page.next.map { "\($0)" })
            body.writeStaticString("}")
        case .openCount:
            let lines = try await agent.openCount(after: listQuery.after, limit: listQuery.limit)
            var stocks: [SKU: AgentStock] = [:]
            for line in lines { stocks[line.total.sku] = try await agent.stock(line.total.sku) }
            body.writeList("{\"lines\":", lines) {
                $0.writeCounted($1, stocks[$1.total.sku], measures)
            }
            endPage(of: lines.count, last: lines.last?.total.sku.text)
        case .countList:
            await countLists.refresh(olderThan: limits.countListAge)
            return Reply(json: try await TillListCounter(responder: self).listJSON())
        case .countAttempt:
            guard let sku = SKU(listQuery.text) else {
                throw HTTPProblem.invalid("sku", "is required")
            }
            return Reply(json: try await TillListCounter(responder: self).begin(sku))
        case .pickUps:
            let found = try await pickUps(listQuery)
            body.writeList("{\"pickups\":", found) { $0.writePickUp($1, measures) }
            endPage(of: found.count, last: found.last?.id.text)
        case .transfers:
            let found = try await agent.transfers(after: listQuery.after, limit: listQuery.limit)
            body.writeList("{\"transfers\":", found) { $0.writeTransfer($1, measures: measures) }
            endPage(of: found.count, last: found.last?.id.text)
        case .purchaseOrders:
            let after = listQuery.after.flatMap { PurchaseOrderID($0) }
            let found = try await agent.purchaseOrders(after: after, limit: listQuery.limit)
            body.writeList("{\"purchaseOrders\":", found.filter(\.isExpected)) {
                $0.writeJSON(PurchaseOrder.expectedShape.json($1, .http))
            }
            endPage(of: found.count, last: found.last?.id.description)
        case .status:
            body.writeTillStatus(
                try await agent.status(),
                policy: agent.settings.policy,
                role: role,
                now: Self.now(),
                units: try await agent.openUnits()
            )
        case .metrics:
            return Reply(
                status: 200,
                contentType: PrometheusText.contentType,
                body: TillMetrics.text(
                    try await agent.status(),
                    units: try await agent.openUnits(),
                    now: Self.now(),
                    beside: authorizer?.samples ?? []
                )
            )
        case .live: body.writeStaticString("{\"live\":true}")
        case .write, .codes, .transferRequest, .exchange, .refundQuote, .pickUpQuote, .session,
            .listCount, .file, .changes, .other:
            throw HTTPProblem.notFound
        }
        body.writeStaticString("\n")
        return Reply(status: 200, contentType: Self.json, body: body)
    }

    /// Streams the agent's status as server-sent events: at once, and again on each change.
    func follow(as caller: TillCaller) throws(HTTPProblem) -> HTTPResponse {
        let following = followers.add(1, ordering: .relaxed).newValue
        guard following <= limits.followersMax else {
            followers.subtract(1, ordering: .relaxed)
            throw HTTPProblem(
                .overloaded,
                detail: "too many status streams are open; close one and retry"
            )
        }
        let slot = FollowerSlot(self)
        let events = StatusEvents(agent: agent, limits: limits, caller: caller, slot: slot)
        return HTTPResponse(
            status: 200,
            headers: [
                "content-type": "text/event-stream", "cache-control": "no-store",
                "x-content-type-options": "nosniff",
            ],
            body: .stream { try await events.run(send: $0) }
        )
    }
}

/// The query parameters of the till API's lists.
struct ListQuery {
    /// Words of a title, a SKU prefix, a scanned code, or an order's number, name or contact.
    private(set) var text = ""
    /// The id after which the page starts.
    private(set) var after: String?
    private(set) var limit: Int
    private(set) var groupsVariants = false

    /// Parses a query, and throws an error that names any parameter that the route doesn't accept.
    init(
        _ query: ArraySlice<UInt8>,
        _ route: TillRoute,
        _ limits: TillLimits
    ) throws(HTTPProblem) {
        limit = limits.pageSizeDefault
        var seen: Set<String> = []
        for pair in QueryParameters(query) {
            guard let name = pair.name, let value = pair.value else {
                throw .invalidQuery("the query is not percent-encoded UTF-8")
            }
            if name == Parameter.measured { continue }
            guard Self.names(route).contains(name) else {
                throw .invalid(name, "is not known here")
            }
            guard seen.insert(name).inserted else {
                throw .invalid(name, "is given more than once")
            }
            switch name {
            case "q", "code", "sku":
                let bytesMax = name == "q" ? Self.textBytesMax : Barcode.bytesMax
                guard value.utf8.count <= bytesMax else {
                    throw .invalid(name, "must be at most \(bytesMax) bytes")
                }
                text = value
            case "group":
                guard value == "product" else { throw .invalid(name, "must be product") }
                groupsVariants = true
            case "after":
                guard Self.isRowID(value, of: route) else {
                    throw .invalid(name, "must be the nextAfter value of the previous page")
                }
                after = value
            default:
                guard let size = Int(value), (1...limits.pageSizeMax).contains(size) else {
                    throw .invalid(name, "must be 1 to \(limits.pageSizeMax)")
                }
                limit = size
            }
        }
    }

    private static let textBytesMax = 200

    private static func isRowID(_ text: String, of route: TillRoute) -> Bool {
        switch route {
        case .openCount: SKU(text) != nil
        case .purchaseOrders: PurchaseOrderID(text) != nil
        case .receipts: Int64(text).map { $0 > 0 } ?? false
        default: Ledger.RequestID(text) != nil
        }
    }

    private static func names(_ route: TillRoute) -> Set<String> {
        switch route {
        case .items: ["q", "limit", "group"]
        case .scan: ["code"]
        case .countAttempt: ["sku"]
        case .pickUps: ["q", "after", "limit"]
        case .transfers, .purchaseOrders, .openCount, .receipts: ["after", "limit"]
        default: []
        }
    }
}
