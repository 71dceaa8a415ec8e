import Dispatch
package import NIOCore
import Synchronization

/// The addresses of the names that this process connects to, whatever state its name servers are in.
///
/// The system's lookup takes five seconds for each server that is gone, which is longer than a connection is waited for. So each
/// name has one lookup at a time, on a thread of its own, and what that finds serves the next attempt if this one is over.
package final class HostNames: Sendable {
    /// Blocks; the addresses have no port.
    package typealias LookUp = @Sendable (String) -> Result<[SocketAddress], NameFailure>

    private struct Name {
        /// What the servers said last; it stands until they say something else.
        var lastResult: Result<[SocketAddress], NameFailure>
        /// Of the lookup that is under way.
        var begunAt: NIODeadline?
        var waiters: [ObjectIdentifier: EventLoopPromise<[SocketAddress]>] = [:]
    }

    package static let system = HostNames(lookUp: SystemNames.lookUp)
    /// Beyond so many they are forgotten: peers name their own addresses.
    private static let namesMax = 1_024

    private let lookUp: LookUp
    /// So long a lookup is waited for although addresses are known: a node that has moved is found at the first attempt.
    private let grace: TimeAmount
    private let names = Mutex<[String: Name]>([:])

    package init(grace: TimeAmount = .milliseconds(100), lookUp: @escaping LookUp) {
        (self.grace, self.lookUp) = (grace, lookUp)
    }

    /// Completes `promise` with addresses or a ``NameFailure``; whoever calls ``settle(_:for:)`` earlier ends the waiting.
    ///
    /// Gives the time from which waiting is of no use, if there is one.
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

    /// Completes it with what is known, unless the lookup has done so.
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

/// Why a name has no address.
package enum NameFailure: Error, Equatable, CustomStringConvertible {
    case unanswered(String)
    case unknown(String)

    package var description: String {
        switch self {
        case .unanswered(let host): "no name server has said where \(host) is"
        case .unknown(let host): "no machine is known by the name \(host)"
        }
    }
}
