package import NIOCore
package import NIOHTTP1

/// What one server adds to an ``HTTPConnection``: its routes, access rules, form of errors and records.
///
/// Each connection has its own delegate, which runs on the connection's event loop. A request goes through `begin`,
/// then `admit` unless its head has a fault, and ends with one call of `finished`.
package protocol HTTPConnectionDelegate: AnyObject {
    /// Starts a request whose head has arrived.
    func begin(_ head: HTTPRequestHead, at now: NIODeadline) -> RequestHandling
    /// Adds what the responder must know to the head, or sends a refusal and returns false.
    func admit(_ head: inout HTTPRequestHead) -> Bool
    /// Answers a complete request that has no responder, now or later.
    func respond(to body: ByteBuffer)
    /// Sends the response for a fault, after which the connection closes.
    func refuse(_ fault: HTTPFault)
    /// Records a request; the status is nil if the connection closed before a response.
    func finished(status: Int?, at now: NIODeadline)
    func handle(_ event: HTTPConnection.Event)
}

/// How an ``HTTPConnection`` treats one request.
package struct RequestHandling {
    /// Answers the request in a task; without it, the delegate answers on the event loop.
    package var responder: (any HTTPResponder)?
    package var body = BodyUse.text
    /// What the delegate knows about the client, which the responder gets as ``HTTPRequest/origin``.
    package var origin: (any Sendable)?
    /// Whether the request is a health probe, which a spare connection may make.
    package var isProbe = false
    /// The headers to add to the response, whoever sends it.
    package var headers: [(name: String, value: String)] = []

    package init() {}

    var takesFile: Bool { body == .file }
}

/// A reason for which an ``HTTPConnection`` refuses a request, or the connection itself.
package enum HTTPFault: Equatable {
    case malformed(detail: String?)
    case headersTooLarge
    case targetTooLong
    case bodyTooLarge(bytesMax: Int)
    case bodyNotAllowed
    case transferCodingUnknown
    case timeout
    case tooManyConnections
}
