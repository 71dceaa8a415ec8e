import Dispatch
package import NIOCore
import Synchronization

/// A DNS resolver with a cache, which keeps connections working while name servers are down.
///
/// The system's resolver waits five seconds for each unreachable server, which exceeds the connection timeout. So each
/// name has at most one lookup in flight, on its own thread, and a late result serves the next connection attempt.
package final class HostNames: Sendable {
    /// A blocking lookup, which returns addresses without ports.
    package typealias LookUp = @Sendable (String) -> Result<[SocketAddress], NameFailure>

    private struct Name {
        /// The last definite result, which is used until a name server gives a different one.
        var lastResult: Result<[SocketAddress], NameFailure>
        /// The start time of the lookup in flight; nil if there is none.
        var begunAt: NIODeadline?
        var waiters: [ObjectIdentifier: EventLoopPromise<[SocketAddress]>] = [:]
    }

    package static let system = HostNames(lookUp: SystemNames.lookUp)
    /// The cache is cleared above this many names, because peers can announce arbitrary addresses.
    private static let namesMax = 1_024

    private let lookUp: LookUp
    /// The time to wait for a fresh lookup before using cached addresses, so that a moved node is found at the first
    /// attempt.
    private let grace: TimeAmount
    private let names = Mutex<[String: Name]>([:])

    package init(grace: TimeAmount = .milliseconds(100), lookUp: @escaping LookUp) {
        (self.grace, self.lookUp) = (grace, lookUp)
    }

    /// Starts or joins a lookup that completes `promise`, unless ``settle(_:for:)`` completes it first.
    ///
    /// If addresses are cached, returns the time at which the caller should stop waiting and use them.
    func find(_ host: String, _ promise: EventLoopPromise<[SocketAddress]>) -> NIODeadline? {
        let (isNew, enough) = names.withLock { names in
            var name = names[host] ?? Name(lastResult: .failure(.unanswered(host)))
            let (isNew, begunAt) = (name.begunAt == nil, name.begunAt ?? .now())
            name.begunAt = begunAt
            name.waiters[ObjectIdentifier(promise.futureResult)] = promise
            names[host] = name
            return (isNew, (try? name.lastResult.get()) == nil ? nil : begunAt + grace)
        }
        if isNew { DispatchQueue(label: "name").async { [self] in end(host, lookUp(host)) } }
        return enough
    }

    /// Completes `promise` with the cached result, unless the lookup has already completed it.
    func settle(_ promise: EventLoopPromise<[SocketAddress]>, for host: String) {
        let name = names.withLock { names in
            names[host]?.waiters.removeValue(forKey: ObjectIdentifier(promise.futureResult))
                .flatMap { _ in names[host] }
        }
        if let name { promise.completeWith(name.lastResult.mapError { $0 }) }
    }

    private func end(_ host: String, _ found: Result<[SocketAddress], NameFailure>) {
        let name = names.withLock { names in
            var name = names[host] ?? Name(lastResult: found)
            if found != .failure(.unanswered(host)) { name.lastResult = found }
            if names.count > Self.namesMax { names = names.filter { $0.value.begunAt != nil } }
            names[host] = Name(lastResult: name.lastResult)
            return name
        }
        for waiter in name.waiters.values { waiter.completeWith(name.lastResult.mapError { $0 }) }
    }
}

/// The reason why a host name couldn't be resolved.
package enum NameFailure: Error, Equatable, CustomStringConvertible {
    case unanswered(String)
    case unknown(String)

    package var description: String {
        switch self {
        case .unanswered(let host): "no name server answered the lookup of \(host)"
        case .unknown(let host): "unknown host name \(host)"
        }
    }
}
