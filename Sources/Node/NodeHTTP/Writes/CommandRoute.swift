import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1

/// The declaration of a ``StaffRoute`` that takes a ledger command by POST.
///
/// The command itself says who may send it.
struct CommandRoute: Sendable {
    typealias Reader = @Sendable (BodyValue, RequestTarget) throws(HTTPProblem) -> Command

    let kind: JournalRow.Kind
    /// The route's path, in which the second segment after `/v1/` may be a `{parameter}`.
    let path: String
    /// The permission that the caller needs before its command is checked; `books` keeps sales channels out.
    var need = AccessNeed.commands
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
}

extension RequestTarget {
    /// Parses the identifier in a ``CommandRoute``'s path, and throws 404 if it is malformed.
    func name<Name: ClientIdentifier>() throws(HTTPProblem) -> Name {
        guard let text = segments.first.flatMap(PercentEncoding.decode), let name = Name(text)
        else { throw .notFound }
        return name
    }
}

extension StaffRoute {
    init(_ route: CommandRoute) {
        self.init(
            path: route.path,
            method: .POST,
            need: route.need,
            group: .shops,
            id: route.id,
            label: route.label,
            summary: route.summary,
            description: route.description,
            example: route.example,
            body: route.body,
            takesKey: true,
            content: .json("WriteAnswer"),
            problems: APIOperation.problems(of: route.kind) + [.storeScope, .staffOnly]
                + (route.kind == .returnGoods ? [.volumeMissing] : [])
                + (route.kind == .batch
                    ? CommandRoute.all.flatMap { APIOperation.problems(of: $0.kind) } : [])
        ) { call throws(HTTPProblem) in
            try await call.submit { body throws(HTTPProblem) in try route.read(body, call.target) }
        }
    }
}
