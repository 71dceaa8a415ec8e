import Access
import HTTPSupport
import NIOCore
import NIOHTTP1
import NodeRoutes

/// The state that ``ConnectionHandler`` keeps for a request until it has sent the reply.
struct RequestContext {
    let number: UInt64
    let head: HTTPRequestHead
    let route: Route
    let origin: RequestOrigin
    let startedAt: NIODeadline
    /// Whether this is the connection's last request, because the client said so or asked for a protocol upgrade.
    ///
    /// The parser stops reading after an upgrade request, even though the server ignores the upgrade.
    let isLast: Bool

    init(
        number: UInt64,
        head: HTTPRequestHead,
        route: Route,
        origin: RequestOrigin,
        startedAt: NIODeadline
    ) {
        self.number = number
        self.head = head
        self.route = route
        self.origin = origin
        self.startedAt = startedAt
        isLast = head.endsConnection
    }
}
