import Access
import HTTPSupport
import NIOCore
import NIOHTTP1

/// What ``ConnectionHandler`` remembers about a request until it has sent the reply.
struct RequestContext {
    let number: UInt64
    let head: HTTPRequestHead
    let route: Route
    let origin: RequestOrigin
    let startedAt: NIODeadline
    /// No further request can follow: the client says so, or it offered to change the protocol,
    /// behind which the parser reads nothing more although the offer isn't taken up.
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
        isLast =
            head.endsConnection || head.method == .CONNECT || head.headers.contains(name: "upgrade")
    }
}
