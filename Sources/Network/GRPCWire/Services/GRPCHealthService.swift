import NIOCore
import Synchronization

/// The standard health service, `grpc.health.v1.Health`, whose statuses may be set from any thread.
package final class GRPCHealthService: Sendable {
    /// The health of a service, with the raw values that the protocol defines.
    package enum ServingStatus: UInt8, Sendable {
        case unknown = 0
        case serving = 1
        case notServing = 2
        /// Sent only in responses to `Watch`, for a service whose status has never been set.
        case serviceUnknown = 3
    }

    /// The name of the health service itself.
    package static let serviceName = "grpc.health.v1.Health"
    /// The maximum length of a watched service name, because each watcher retains its name.
    private static let serviceNameBytesMax = 256

    private struct State {
        var statuses: [String: ServingStatus] = [:]
        var watchers: [UInt64: Watcher] = [:]
        var nextWatcher: UInt64 = 0
        var isShutDown = false
    }

    private struct Watcher {
        var service: String
        var call: GRPCServerCallHandle
    }

    private let state = Mutex(State())

    /// Starts with only the status of the whole server, whose service name is the empty string.
    package init(_ overall: ServingStatus = .serving) {
        state.withLock { $0.statuses[""] = overall }
    }

    /// Sets a service's status, and notifies its watchers.
    package func set(_ status: ServingStatus, for service: String = "") {
        // Notify under the lock, so that two changes reach a watcher in order.
        state.withLock { state in
            guard !state.isShutDown, state.statuses[service] != status else { return }
            state.statuses[service] = status
            Self.notify(&state, of: service, status)
        }
    }

    /// Returns a service's status, or nil if it has never been set.
    package func status(of service: String) -> ServingStatus? {
        state.withLock { $0.statuses[service] }
    }

    /// Marks every service as permanently `NOT_SERVING`, as the first step of a shutdown.
    package func shutDown() {
        state.withLock { state in
            state.isShutDown = true
            for service in state.statuses.keys.sorted() {
                state.statuses[service] = .notServing
                Self.notify(&state, of: service, .notServing)
            }
        }
    }

    private static func notify(_ state: inout State, of service: String, _ status: ServingStatus) {
        let affected = state.watchers.filter { $0.value.service == service }.sorted {
            $0.key < $1.key
        }
        for (_, watcher) in affected {
            watcher.call.eventLoop.execute { watcher.call.onLoop.send(encode(status)) }
        }
    }

    /// Adds the service's methods to a router.
    package func register(in router: inout GRPCRouter) {
        router.unary("/\(Self.serviceName)/Check") { request, call in
            guard let service = HealthHealthCheckRequest(request)?.service else {
                call.fail(GRPCStatus(.invalidArgument, "malformed HealthCheckRequest"))
                return
            }
            if let status = self.status(of: service) {
                call.respond(Self.encode(status))
            } else {
                call.fail(GRPCStatus(.notFound, "unknown service \(service)"))
            }
        }
        router.serverStreaming("/\(Self.serviceName)/Watch") { request, call in
            guard let service = HealthHealthCheckRequest(request)?.service else {
                call.fail(GRPCStatus(.invalidArgument, "malformed HealthCheckRequest"))
                return
            }
            self.watch(service, call)
        }
    }

    /// Starts a `Watch` stream; the number of watchers is limited only by the server's limits on calls and memory.
    ///
    /// A client that checks health keeps a `Watch` open on each connection, and stops using a connection that refuses
    /// it.
    private func watch(_ service: String, _ call: GRPCServerCall) {
        guard service.utf8.count <= Self.serviceNameBytesMax else {
            let text = "a service name may have at most \(Self.serviceNameBytesMax) bytes"
            return call.fail(GRPCStatus(.invalidArgument, text))
        }
        let handle = call.handle
        let begun = state.withLock { state -> (key: UInt64, status: ServingStatus) in
            let key = state.nextWatcher
            state.nextWatcher += 1
            state.watchers[key] = Watcher(service: service, call: handle)
            return (key, state.statuses[service] ?? .serviceUnknown)
        }
        call.onEvent = { [unowned call] event in
            switch event {
            case .cancelled:
                self.forget(begun.key)
            case .draining:
                self.forget(begun.key)
                call.fail(GRPCStatus(.unavailable, "the server is shutting down"))
            case .message, .requestsEnded, .writable:
                break
            }
        }
        // A status change since the lock was released is queued on the event loop, so it is sent after this.
        call.send(Self.encode(begun.status))
    }

    private func forget(_ watcher: UInt64) {
        state.withLock { $0.watchers[watcher] = nil }
    }

    private static func encode(_ status: ServingStatus) -> ByteBuffer {
        var response = HealthHealthCheckResponse()
        response.status = .init(rawValue: Int(status.rawValue)) ?? .unknown
        return response.buffer
    }
}
