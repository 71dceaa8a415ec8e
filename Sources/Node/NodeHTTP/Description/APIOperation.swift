import HTTPSupport
import JSON
import LedgerAPI

/// The documentation of one ``Route``, as `/openapi.json` and `/docs` show it.
struct APIOperation: Sendable {
    enum Group: String, CaseIterable, Sendable {
        case channel = "Digital channel"
        case carts = "Carts"
        case shops = "Shops"
        case orders = "Orders"
        case staff = "Staff"
        case office = "Back office"
        case operations = "Operations"
        case pages = "Pages"

        var description: String {
            switch self {
            case .channel:
                "The catalogue and availability for customers. Any node answers, and states how stale its data may be."
            case .carts: "Customers' holds on stock. Any node accepts these writes."
            case .shops:
                """
                A store's sales and stock changes. Any node accepts them from authenticated callers, or at its staff \
                address.
                """
            case .orders:
                """
                Orders, receipts and customers' data. Any node answers authenticated callers, or at its staff address. \
                Every answer includes all earlier writes.
                """
            case .staff: "Exact stock, documents and history."
            case .office:
                """
                Lists, reports, access and files. Any node answers authenticated callers, or at its staff address. A \
                store sees only its own locations.
                """
            case .operations: "The node's health, its cluster's status and this reference."
            case .pages: "The web pages, which get all their data from this API."
            }
        }
    }

    /// The content type of a successful response.
    enum Content: Sendable {
        /// JSON that follows the named schema.
        case json(String)
        /// Text or JSON, depending on the `Accept` header.
        case textOrJSON(String)
        /// JSON that follows the named schema, or a CSV file with `format=csv`.
        case jsonOrCSV(String)
        case other(String)
    }

    var route: Route
    var path: String
    var method = "get"
    var group: Group
    /// The OpenAPI `operationId`, from which generated clients derive method names.
    var id: String
    var summary: String
    var description = ""
    /// An example request target.
    var example: String
    /// The HTTP status of a successful response.
    var status = 200
    var content: Content
    /// The name of the request body's schema, if the operation has a body.
    var body: String?
    /// The errors specific to this operation, besides those that any request can have.
    var problems: [Reason] = []
    /// Whether the operation reads the ledger, and so accepts `consistency` and reports a staleness bound.
    var isRead: Bool { route.isRead }

    /// The names of the path's `{parameters}`, in order.
    var pathParameters: [String] {
        path.split(separator: "/").filter { $0.hasPrefix("{") }
            .map { String($0.dropFirst().dropLast()) }
    }

    /// Returns a parameter's value in the example target, or nil if the example doesn't use it.
    func example(of name: String, in place: String) -> JSONValue? {
        let parts = example.split(separator: "?")
        guard place == "query" else {
            let names = path.split(separator: "/")
            let values = parts[0].split(separator: "/")
            guard let index = names.firstIndex(of: "{\(name)}") else { return nil }
            return .text(String(values[index]))
        }
        guard parts.count > 1 else { return nil }
        let values = QueryParameters(Array(parts[1].utf8)[...])
            .filter { $0.name == name }.compactMap(\.value)
        if name == "sku", route == .availability { return .array(values.map { .text($0) }) }
        return values.first.map { text in Int64(text).map { .integer($0) } ?? .text(text) }
    }
}
