package import Ledger
package import LedgerAPI
package import NIOHTTP1

/// One route of the node's HTTP API.
///
/// Routing, authorization, the metrics, `/openapi.json` and `/docs` are all derived from it. Routes are constants, and
/// are compared by identity.
package final class Route: Hashable, Sendable {
    /// The part of the server that answers a route.
    package enum Kind: Sendable {
        /// A read of the ledger, at a consistency level that the caller chooses.
        case read
        case feed
        /// A visitor's write: a cart's hold, or signing in.
        case visitor
        /// The staff address serves it, and the HTTP address does if roles are on.
        case staff
        /// A health probe or the metrics, which are served even beyond the connection limit.
        case probe
        /// The status of the cluster.
        case status
        /// The API's reference, which never changes while the node runs.
        case reference
        case page
    }

    /// What a route does with the header `Idempotency-Key`.
    package enum KeyUse: Sendable {
        case ignored, optional, required
    }

    package enum Group: String, CaseIterable, Sendable {
        case channel = "Digital channel"
        case carts = "Carts"
        case shops = "Shops"
        case orders = "Orders"
        case staff = "Staff"
        case office = "Back office"
        case operations = "Operations"
        case pages = "Pages"

        package var description: String {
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
    package enum Content: Sendable {
        /// JSON that follows the named schema.
        case json(String)
        /// Text or JSON, depending on the `Accept` header.
        case textOrJSON(String)
        /// JSON that follows the named schema, or a CSV file with `format=csv`.
        case jsonOrCSV(String)
        case other(String)
    }

    package let kind: Kind
    /// The path, in which any segment may be a `{parameter}`.
    package let path: String
    package let method: HTTPMethod
    /// The permission that a caller needs.
    package let need: AccessNeed
    package let group: Group
    /// The OpenAPI `operationId`, from which generated clients derive method names.
    package let id: String
    /// The route's label in the metrics, which is the `id` in snake case by default.
    package let label: String
    package let summary: String
    package let description: String
    /// An example request target, which is the path by default.
    package let example: String
    /// The query parameters that the route accepts.
    package let parameters: [RouteParameter]
    let parameterNames: [String]
    /// Whether other parameters are ignored instead of refused, because a release accepted them.
    package let ignoresUnknownParameters: Bool
    /// The name of the request body's schema, if the body may be JSON.
    package let body: String?
    /// Whether the body may be a file, which the handler reads in chunks and limits itself.
    package let takesFile: Bool
    package let key: KeyUse
    /// The HTTP status of a successful response.
    package let status: Int
    package let content: Content
    /// The route's own errors, besides those that any route of its kind can have.
    package let problems: [Reason]

    package init(
        _ kind: Kind = .staff,
        path: String,
        method: HTTPMethod = .GET,
        need: AccessNeed = .books,
        group: Group = .office,
        id: String,
        label: String? = nil,
        summary: String,
        description: String = "",
        example: String? = nil,
        parameters: [RouteParameter] = [],
        ignoresUnknownParameters: Bool = false,
        body: String? = nil,
        takesFile: Bool = false,
        key: KeyUse = .ignored,
        status: Int = 200,
        content: Content,
        problems: [Reason] = []
    ) {
        self.kind = kind
        self.path = path
        self.method = method
        self.need = need
        self.group = group
        self.id = id
        self.label = label ?? id.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined()
        self.summary = summary
        self.description = description
        self.example = example ?? path
        self.parameters = parameters
        parameterNames = parameters.map(\.name)
        self.ignoresUnknownParameters = ignoresUnknownParameters
        self.body = body
        self.takesFile = takesFile
        self.key = key
        self.status = status
        self.content = content
        self.problems = problems
    }

    package static func == (left: Route, right: Route) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }

    /// Whether the route changes something or takes personal data, in which case cross-origin requests are rejected.
    package var isWrite: Bool { method != .GET && kind != .read }

    package func supports(_ method: HTTPMethod) -> Bool {
        self.method == (method == .HEAD ? .GET : method)
    }

    /// The names of the path's `{parameters}`, in order.
    package var pathParameters: [String] {
        path.split(separator: "/").filter { $0.hasPrefix("{") }
            .map { String($0.dropFirst().dropLast()) }
    }
}
