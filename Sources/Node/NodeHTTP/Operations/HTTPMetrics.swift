import NIOCore
import NodeRoutes
import Synchronization

/// Counts the HTTP server's requests and connections, for `/metrics`.
///
/// One lock guards all counters. A request takes it twice, for a few tens of nanoseconds.
final class HTTPMetrics: Sendable {
    /// The upper bounds of the histogram's buckets, in seconds; one more bucket has no bound.
    static let bounds: [Double] = [0.000_1, 0.000_5, 0.001, 0.005, 0.025, 0.1, 0.5, 2.5]
    private static let boundsNanoseconds = bounds.map { Int64($0 * 1_000_000_000) }
    /// The number of status classes, 1xx to 5xx.
    static let classes = 5

    /// A consistent snapshot of all counters.
    struct Counts: Sendable {
        /// Request counts, indexed by route and status class.
        var requests = [UInt64](repeating: 0, count: Route.measured.count * classes)
        /// Latency counts, indexed by route and bucket; not cumulative.
        var buckets = [UInt64](repeating: 0, count: Route.measured.count * (bounds.count + 1))
        var nanoseconds = [UInt64](repeating: 0, count: Route.measured.count)
        var inFlight = 0
        var connections = 0
        var connectionsTotal: UInt64 = 0
        var connectionsRefused: UInt64 = 0
        var malformed: UInt64 = 0
        var abandoned: UInt64 = 0
    }

    private let counts = Mutex(Counts())

    var snapshot: Counts { counts.withLock { $0 } }

    func connectionOpened() {
        counts.withLock {
            $0.connections += 1
            $0.connectionsTotal += 1
        }
    }

    func connectionWasRefused() {
        counts.withLock { $0.connectionsRefused += 1 }
    }

    func connectionClosed() {
        counts.withLock { $0.connections -= 1 }
    }

    func requestWasMalformed() {
        counts.withLock { $0.malformed += 1 }
    }

    /// Counts a request as in flight, when its head arrives.
    func began() {
        counts.withLock { $0.inFlight += 1 }
    }

    /// Records a request's status and latency, when its reply has been written.
    func finished(_ request: RequestContext, status: Int, at now: NIODeadline) {
        let duration = max((now - request.startedAt).nanoseconds, 0)
        let bucket =
            Self.boundsNanoseconds.firstIndex { duration <= $0 } ?? Self.bounds.count
        let route = request.route.index
        let statusClass = min(max(status / 100, 1), Self.classes) - 1
        counts.withLock {
            $0.inFlight -= 1
            $0.requests[route * Self.classes + statusClass] += 1
            $0.buckets[route * (Self.bounds.count + 1) + bucket] += 1
            $0.nanoseconds[route] &+= UInt64(duration)
        }
    }

    /// Records a request whose connection closed before the reply was written.
    func abandoned(_ request: RequestContext) {
        counts.withLock {
            $0.inFlight -= 1
            $0.abandoned += 1
        }
    }
}
