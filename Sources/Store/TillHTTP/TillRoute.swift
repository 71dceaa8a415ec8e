import HTTPCommon
import HTTPSupport
import Ledger

/// The routes of a store's agent.
enum TillRoute {
    /// A write with the same body as to a node; `subject` is the name in the path, if it has one.
    case write(RequestBody<Command>, subject: String = "")
    /// Adds a barcode to an item.
    case codes
    /// Asks another location to send goods to this store.
    case transferRequest
    /// A return and a sale on one receipt.
    case exchange
    /// Works out a refund, without changing anything.
    case refundQuote
    /// Works out what is due if units of an order are handed over, without changing anything.
    case pickUpQuote(subject: String)
    case sale(Reference)
    case locations
    /// The takings of a day.
    case day(String)
    /// The receipts of a day.
    case receipts(day: String)
    case openCount
    /// Today's list of items to count.
    case countList
    /// Begins the count of one of those items.
    case countAttempt
    /// Ends such a count.
    case listCount
    case items
    case item(SKU)
    /// An item's stock at the other locations.
    case stockElsewhere(SKU)
    /// Says what a scanned code stands for.
    case scan
    case pickUps
    case transfers
    case purchaseOrders
    case status
    case changes
    case metrics
    case live
    case session
    /// The till's page or one of its assets, by file name.
    case file(String)
    case other

    /// Parses a path; one with an invalid identifier becomes `other`.
    init(_ path: ArraySlice<UInt8>) {
        let parts = path.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .dropFirst().map { PercentEncoding.decode($0) ?? "" }
        self = Self.match(parts)
    }

    private static func match(_ parts: [String]) -> TillRoute {
        switch parts.count {
        case 1:
            switch parts[0] {
            case "": .file("till/index.html")
            case "livez": .live
            case "metrics": .metrics
            default: .other
            }
        case 2... where parts[0] == "assets": .file(parts.dropFirst().joined(separator: "/"))
        case 2 where parts[0] == "v1": collection(parts[1])
        case 3 where parts[0] == "v1" && parts[1] == "items":
            SKU(parts[2]).map(TillRoute.item) ?? .other
        case 3 where parts[0] == "v1" && parts[1] == "sales":
            Reference(parts[2]).map(TillRoute.sale) ?? .other
        case 3 where parts[0] == "v1" && parts[1] == "days": .day(parts[2])
        case 3 where parts == ["v1", "counts", "open"]: .openCount
        case 3 where parts == ["v1", "count-list", "attempt"]: .countAttempt
        case 3 where parts == ["v1", "count-list", "counts"]: .listCount
        case 4 where parts[0] == "v1": action(parts[1], parts[2], parts[3])
        default: .other
        }
    }

    private static func collection(_ name: String) -> TillRoute {
        switch name {
        case "sales": .write(.sale)
        case "receipts": .write(.receipt)
        case "returns": .write(.returnGoods)
        case "exchanges": .exchange
        case "refunds:quote": .refundQuote
        case "locations": .locations
        case "counts": .write(.count)
        case "count-list": .countList
        case "damage": .write(.damage)
        case "write-offs": .write(.writeOff)
        case "adjustments": .write(.adjustment)
        case "prices": .write(.price)
        case "codes": .codes
        case "items": .items
        case "scans": .scan
        case "pickups": .pickUps
        case "transfers": .transfers
        case "transfer-requests": .transferRequest
        case "purchase-orders": .purchaseOrders
        case "status": .status
        case "changes": .changes
        case "session": .session
        default: .other
        }
    }

    private static func action(_ collection: String, _ id: String, _ verb: String) -> TillRoute {
        switch (collection, verb) {
        case ("days", "receipts"): .receipts(day: id)
        case ("items", "locations"): SKU(id).map(TillRoute.stockElsewhere) ?? .other
        case ("pickups", "fulfill") where ReservationID(id) != nil: .write(.pickUp, subject: id)
        case ("pickups", "quote") where ReservationID(id) != nil: .pickUpQuote(subject: id)
        case ("pickups", "report-missing") where ReservationID(id) != nil:
            .write(.missing, subject: id)
        case ("transfers", "ship") where TransferID(id) != nil: .write(.shipment, subject: id)
        case ("transfers", "arrive") where TransferID(id) != nil: .write(.arrival, subject: id)
        case ("purchase-orders", "receive") where PurchaseOrderID(id) != nil:
            .write(.delivery, subject: id)
        default: .other
        }
    }

    /// The methods that the route supports, as the `Allow` header lists them.
    var allow: String {
        switch self {
        case .write, .codes, .transferRequest, .exchange, .refundQuote, .pickUpQuote, .listCount,
            .session:
            "POST"
        default: "GET, HEAD"
        }
    }

    /// The permission that a caller needs for this route.
    var need: AccessNeed {
        switch self {
        case .write, .codes, .transferRequest, .exchange, .listCount: .shop
        case .items, .item, .stockElsewhere, .scan, .locations: .goods
        case .pickUps, .transfers, .purchaseOrders, .status, .changes, .sale, .refundQuote, .day,
            .receipts, .openCount, .pickUpQuote, .countList, .countAttempt:
            .books
        case .metrics: .operations
        // The page is static and fetches its data separately, and health probes have no credentials.
        case .live, .session, .file, .other: .nothing
        }
    }
}
