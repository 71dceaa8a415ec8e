import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOHTTP1

/// The declaration of a route for staff, which the staff address serves, and the HTTP address if roles are on.
///
/// Routing, authorization, metrics and the OpenAPI operation are all derived from it.
struct StaffRoute: Sendable {
    /// The path, which starts with `/v1/`, and in which any later segment may be a `{parameter}`.
    let path: String
    var method = HTTPMethod.GET
    var need = AccessNeed.books
    var group = APIOperation.Group.office
    /// The OpenAPI `operationId`, from which generated clients derive method names.
    let id: String
    /// The route's label in the metrics, if it isn't the `id` in snake case.
    var label: String?
    let summary: String
    var description = ""
    /// An example request target, if the path alone isn't one.
    var example: String?
    /// The query parameters that the route accepts.
    var parameters: [StaffParameter] = []
    /// Whether other parameters are ignored instead of refused, because a release accepted them.
    var ignoresUnknownParameters = false
    /// The name of the request body's schema, if the body is JSON.
    var body: String?
    /// Whether the body is a file, which the handler reads in chunks and limits itself.
    var takesFile = false
    /// Whether the route requires an `Idempotency-Key`.
    var takesKey = false
    /// Whether the route honours an `Idempotency-Key` without requiring one.
    var acceptsKey = false
    /// The HTTP status of a successful response.
    var status = 200
    let content: APIOperation.Content
    /// The route's own errors, besides ``queryProblems`` for a `GET`.
    var problems: [Reason] = []
    let respond: @Sendable (StaffCall) async throws(HTTPProblem) -> HTTPResponse

    static let all =
        CommandRoute.all.map(StaffRoute.init) + orders + caller + access + imports + lists
        + purchasing + reports + costs + reordering + invoiceFiles + [settings]

    /// The errors that any query of the ledger can have.
    static let queryProblems: [Reason] = [
        .malformed, .staffOnly, .noQuorum, .notReady, .overloaded, .storeFailed, .volumeMissing,
        .notKept,
    ]

    /// The label of each route in the metrics.
    static let labels = all.map { route in
        route.label ?? route.id.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined()
    }

    /// The segments of each route's path after `/v1/`.
    private static let patterns = all.map {
        Array($0.path.utf8).dropFirst("/v1/".count).split(separator: UInt8(ascii: "/"))
    }

    /// Returns the route with these segments after `/v1/`, preferring the one that has the method.
    static func route(for segments: [ArraySlice<UInt8>], _ method: HTTPMethod) -> Route? {
        let matches = patterns.indices.filter { index in
            patterns[index].elementsEqual(segments) { $0.first == UInt8(ascii: "{") || $0 == $1 }
        }
        return (matches.first { all[$0].supports(method) } ?? matches.first).map(Route.staff)
    }

    func supports(_ method: HTTPMethod) -> Bool {
        self.method == (method == .HEAD ? .GET : method)
    }

    /// The methods of all routes with this path, as the `Allow` header lists them.
    var allow: String {
        let methods = Self.all.filter { $0.path == path }.map(\.method)
        return (methods.contains(.GET) ? "GET, HEAD, " : "")
            + (methods.contains(.POST) ? "POST, " : "") + "OPTIONS"
    }
}

/// A query parameter of a ``StaffRoute``.
///
/// A string literal names a parameter that ``OpenAPI`` already describes, such as `page_size`.
struct StaffParameter: Sendable, ExpressibleByStringLiteral {
    let name: String
    var meaning: String?
    var schema: JSONValue?
    var isRequired = false

    init(_ name: String, _ meaning: String, _ schema: JSONValue, isRequired: Bool = false) {
        self.name = name
        self.meaning = meaning
        self.schema = schema
        self.isRequired = isRequired
    }

    init(stringLiteral name: String) { self.name = name }

    /// The parameter that ``StaffCall/wantsCSV`` reads.
    static let format = StaffParameter(
        "format",
        "With `csv`, the response is a file with all pages.",
        OpenAPI.oneOf(["json", "csv"])
    )

    /// The parameters that ``StaffCall/minPosition()`` reads.
    static let consistency: [StaffParameter] = ["consistency", "min_position"]
}

extension APIOperation {
    static let declared = StaffRoute.all.enumerated().map { index, route in
        APIOperation(
            route: .staff(index),
            path: route.path,
            method: route.method.rawValue.lowercased(),
            group: route.group,
            id: route.id,
            summary: route.summary,
            description: route.description,
            example: route.example ?? route.path,
            status: route.status,
            content: route.content,
            body: route.body,
            problems: route.problems + (route.method == .GET ? StaffRoute.queryProblems : [])
                + (route.path.contains("{") ? [.notFound] : [])
                + (route.parameters.contains { $0.name == "location" } ? [.storeScope] : [])
                + (route.parameters.contains { $0.name == "min_position" } ? [.sessionAhead] : [])
        )
    }
}
