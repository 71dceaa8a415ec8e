import Access
import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore
import NIOHTTP1

/// Who asks something of a store's agent over HTTP.
struct TillCaller: Sendable {
    /// Nil where everybody may do everything.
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

    /// Throws unless they may do it now; what takes long asks again.
    func check() async throws {
        guard let authorizer, need != .nothing else { return }
        // Only there is it known which certificate came with the connection.
        try await channel.eventLoop.submit { [self] in
            do throws(Authorizer.AuthorizationError) {
                _ = try authorizer.authorize(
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
}
