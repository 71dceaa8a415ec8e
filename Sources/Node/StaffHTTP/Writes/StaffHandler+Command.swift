import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeRoutes

extension StaffHandler {
    static let commands: [StaffHandler] =
        shops + office + [batch] + purchasingCommands + [openingCosts] + corrections

    /// The commands that a batch may name as its writes.
    static let writes: [StaffHandler] =
        shops + office + purchasingCommands + [openingCosts] + corrections

    /// Returns the handler of a route that takes a ledger command by POST.
    ///
    /// The command itself says who may send it. `need` is checked before that, and `books` keeps sales channels out.
    static func command(
        _ kind: JournalRow.Kind,
        path: String,
        need: AccessNeed = .commands,
        label: String? = nil,
        id: String,
        summary: String,
        description: String = "",
        example: String? = nil,
        body: RequestBody<Command>,
        problems: [Reason] = []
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
            body: body.name,
            key: .required,
            content: .json("WriteAnswer"),
            problems: Reason.of(kind) + [.storeScope, .staffOnly] + problems
        )
        return StaffHandler(route: route, command: (kind, body)) { call throws(HTTPProblem) in
            try await call.submit(body)
        }
    }
}

extension RequestTarget {
    /// The text of the path's only `{parameter}`, or an empty string if there is none or it can't be decoded.
    var subject: String { segments.first.flatMap(PercentEncoding.decode) ?? "" }
}
