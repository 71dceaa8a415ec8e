import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI

/// Who may write over HTTP what shops write.
enum WriteAccess: Sendable {
    /// Nobody: the port is for everybody, and may be open to the public.
    case nobody
    /// Whoever gets there: the address is for staff alone.
    case everybody
    /// Whom the connection's handler has let in.
    case admitted(Authorizer)
    /// Who shows a token.
    case tokens(Authorizer)

    var authorizer: Authorizer? {
        switch self {
        case .nobody, .everybody: nil
        case .admitted(let authorizer), .tokens(let authorizer): authorizer
        }
    }

    /// Who asks; nil where everybody may do everything.
    func grant(for request: HTTPRequest) throws(HTTPProblem) -> AccessGrant? {
        switch self {
        case .nobody:
            throw HTTPProblem(
                .staffOnly,
                detail: "ask at the node's --staff-address, or start it with --access roles"
            )
        case .everybody: return nil
        case .admitted(let authorizer):
            let name = request[header: HTTPCaller.nameField].flatMap { Ledger.Actor($0) }
            // What was taken from somebody a moment ago is taken.
            // The token in the node's own data directory has no grant that a name would find.
            let grant =
                if let token = HTTPCaller.token(in: request, or: .node) {
                    authorizer.grants.grant(token: token)
                } else {
                    authorizer.grants.grant(named: name ?? .anonymous)
                }
            guard let grant else { throw HTTPProblem(.unauthenticated(showsToken: false)) }
            return grant
        case .tokens(let authorizer): return try ImportCaller.grant(request, authorizer).0
        }
    }
}
