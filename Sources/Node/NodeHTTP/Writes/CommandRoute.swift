import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI

/// The declaration of a route that takes a ledger command by POST.
///
/// Routing, metrics and the OpenAPI operation are derived from it. The command itself says who may send it.
struct CommandRoute: Sendable {
    typealias Reader = @Sendable (BodyValue, RequestTarget) throws(HTTPProblem) -> Command

    let kind: JournalRow.Kind
    /// The route's path, with at most three segments after `/v1/`, of which the second may be a `{parameter}`.
    let path: String
    /// The route's label in the metrics.
    let label: String
    /// The OpenAPI `operationId`, from which generated clients derive method names.
    let id: String
    let summary: String
    var description = ""
    /// An example path, if the path has a parameter.
    var example: String?
    /// The name of the body's schema in ``OpenAPI/shops``.
    let body: String
    /// Parses a request's body and target into the command.
    let read: Reader

    /// Returns a reader for a body that a store's till also accepts.
    static func shop(
        _ write: @escaping @Sendable (RequestTarget) throws(HTTPProblem) -> ShopWrite
    ) -> Reader {
        { body, target throws(HTTPProblem) in
            let write = try write(target)
            return try ShopBody(write, body).command(write)
        }
    }

    static func command(of target: RequestTarget, _ body: BodyValue) throws(HTTPProblem) -> Command
    {
        guard case .command(let index) = target.route else { throw .notFound }
        return try all[index].read(body, target)
    }

    private static let patterns = all.map {
        Array($0.path.utf8).dropFirst("/v1/".count).split(separator: UInt8(ascii: "/"))
    }

    /// Returns the route whose path has these segments after `/v1/`.
    static func route(for segments: [ArraySlice<UInt8>]) -> Route? {
        patterns.firstIndex { pattern in
            pattern.elementsEqual(segments) { $0.first == UInt8(ascii: "{") || $0 == $1 }
        }.map(Route.command)
    }
}

extension RequestTarget {
    /// Parses the identifier in a ``CommandRoute``'s path, and throws 404 if it is malformed.
    func name<Name: ClientIdentifier>() throws(HTTPProblem) -> Name {
        guard let text = segments.first.flatMap(PercentEncoding.decode), let name = Name(text)
        else { throw .notFound }
        return name
    }
}

extension APIOperation {
    static let shops = CommandRoute.all.enumerated().map { index, route in
        APIOperation(
            route: .command(index),
            path: route.path,
            method: "post",
            group: .shops,
            id: route.id,
            summary: route.summary,
            description: route.description,
            example: route.example ?? route.path,
            content: .json("WriteAnswer"),
            body: route.body,
            problems: problems(of: route.kind) + [.storeScope, .staffOnly]
                + (route.example == nil ? [] : [.notFound])
                + (route.kind == .returnGoods ? [.volumeMissing] : [])
        )
    }
}
