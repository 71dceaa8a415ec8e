import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeRoutes

/// Parses a request's body and target into a command.
typealias CommandReader = @Sendable (BodyValue, RequestTarget) throws(HTTPProblem) -> Command

extension StaffHandler {
    static let commands: [StaffHandler] =
        shops + office + [batch] + purchasingCommands + [openingCosts]

    /// The commands that a batch may name as its writes.
    static let writes: [StaffHandler] = shops + office + purchasingCommands + [openingCosts]

    /// Returns the handler of a route that takes a ledger command by POST.
    ///
    /// The command itself says who may send it. `need` is checked before that, and `books` keeps sales channels out.
    static func command(
        _ kind: JournalRow.Kind,
        path: String,
        need: AccessNeed = .commands,
        label: String,
        id: String,
        summary: String,
        description: String = "",
        example: String? = nil,
        body: String,
        problems: [Reason] = [],
        read: @escaping CommandReader
    ) -> StaffHandler {
        let route = Route(
            path: path,
            method: .POST,
            need: need,
            group: .shops,
            id: id,
            label: label,
            summary: summary,
            description: description,
            example: example,
            body: body,
            key: .required,
            content: .json("WriteAnswer"),
            problems: Reason.of(kind) + [.storeScope, .staffOnly] + problems
        )
        return StaffHandler(route: route, command: (kind, read)) { call throws(HTTPProblem) in
            try await call.submit { body throws(HTTPProblem) in try read(body, call.target) }
        }
    }

    /// Returns a reader for a body that a store's till also accepts.
    static func shop(
        _ write: @escaping @Sendable (RequestTarget) throws(HTTPProblem) -> ShopWrite
    ) -> CommandReader {
        { body, target throws(HTTPProblem) in
            let write = try write(target)
            return try ShopBody(write, body).command(write)
        }
    }
}

extension RequestTarget {
    /// Parses the identifier in the path's only `{parameter}`, and throws 404 if it is malformed.
    func name<Name: ClientIdentifier>() throws(HTTPProblem) -> Name {
        guard let text = segments.first.flatMap(PercentEncoding.decode), let name = Name(text)
        else { throw .notFound }
        return name
    }
}
