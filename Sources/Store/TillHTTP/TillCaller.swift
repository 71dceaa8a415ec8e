import Access
import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore
import NIOHTTP1

/// The credentials of a request to a store's agent, and the permission that its route needs.
struct TillCaller: Sendable {
    /// Nil with `--access open`.
    private let authorizer: Authorizer?
    private let channel: any Channel
    private let token: TokenDigest?
    private let origin: RequestOrigin
    private let need: AccessNeed
    private let path: String

    init(
        _ request: HTTPRequest,
        to route: TillRoute,
        _ authorizer: Authorizer?
    ) {
        self.authorizer = authorizer
        channel = request.channel
        token = HTTPCaller.token(in: request, or: .till)
        origin = RequestOrigin(request)
        need = route.need
        path = String(request.head.uri.prefix { $0 != "?" })
    }

    /// Throws unless the caller currently has the permission; long-lived streams call this repeatedly.
    ///
    /// Returns the caller's grant, or nil if it needs none.
    func check() async throws -> AccessGrant? {
        guard let authorizer = authorizer?.ifEnforced, need != .nothing else { return nil }
        // The connection's certificate can only be read on its event loop.
        return try await channel.eventLoop.submit { [self, authorizer] in
            do throws(Authorizer.AuthorizationError) {
                return try authorizer.authorize(
                    on: channel,
                    token: token,
                    to: need,
                    path,
                    from: origin
                )
            } catch {
                throw HTTPProblem(error)
            }
        }.get()
    }

    /// Throws if the caller is a cashier, and the command sets a price or a cost.
    func check(_ command: Command, by grant: AccessGrant?) throws(HTTPProblem) {
        guard let authorizer, let grant, grant.isCashier else { return }
        do {
            // The agent itself refuses every line of another location.
            _ = try authorizer.reach(of: command, by: grant, path, from: origin)
        } catch {
            throw HTTPProblem(error)
        }
    }
}
