package import NIOCore

/// Maps method paths to their handlers.
///
/// Handlers run on their connection's event loop, and must not block it. A server with several event loops calls them
/// concurrently.
package struct GRPCRouter: Sendable {
    /// Handles a call's single request, and replies now or later with `respond` or `fail`, or with `send` and `finish`.
    package typealias RequestHandler =
        @Sendable (_ request: ByteBuffer, _ call: GRPCServerCall) -> Void
    /// Handles a call with streamed requests, and must set the call's `onEvent` before it returns.
    package typealias StreamHandler = @Sendable (_ call: GRPCServerCall) -> Void

    enum Handler: Sendable {
        case request(RequestHandler)
        case stream(StreamHandler)
    }

    private var handlers: [String: Handler] = [:]
    /// Observes every well-formed call as it arrives, even one that reaches no handler.
    package var observer: (@Sendable (GRPCServerCall) -> Void)?
    /// Checks every call before its handler runs; returning a status rejects the call.
    package var admission: (@Sendable (GRPCServerCall) -> GRPCStatus?)?
    /// Returns whether callers must identify themselves now; a full server evicts those that haven't.
    package var authenticatesCallers: @Sendable () -> Bool = { false }

    /// Returns the status for calls on a connection that is over the server's connection limit.
    package var whenFull: @Sendable () -> GRPCStatus = {
        GRPCStatus(.unavailable, "this server has reached its connection limit")
    }

    package init() {}

    /// Adds a method with one request and one response, at the path `/package.Service/Method`.
    package mutating func unary(_ path: String, _ handler: @escaping RequestHandler) {
        add(path, .request(handler))
    }

    /// Adds a method with one request and a stream of responses.
    package mutating func serverStreaming(_ path: String, _ handler: @escaping RequestHandler) {
        add(path, .request(handler))
    }

    /// Adds a method with a stream of requests and a stream of responses.
    package mutating func streaming(_ path: String, _ handler: @escaping StreamHandler) {
        add(path, .stream(handler))
    }

    private mutating func add(_ path: String, _ handler: Handler) {
        precondition(
            path.hasPrefix("/") && handlers[path] == nil,
            "a method's path must start with / and have only one handler"
        )
        handlers[path] = handler
    }

    /// The full names of all services, sorted.
    package var serviceNames: [String] {
        let names = handlers.keys.compactMap { path in
            path.split(separator: "/").first.map(String.init)
        }
        return Set(names).sorted()
    }

    func handler(for path: String) -> Handler? {
        handlers[path]
    }
}
