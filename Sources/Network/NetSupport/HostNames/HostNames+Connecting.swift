import Glibc
package import NIOCore
package import NIOPosix

extension HostNames {
    /// Returns a bootstrap for one connection to `host`, with a timeout that includes the DNS lookup.
    package func bootstrap(
        to host: String,
        on loop: any EventLoop,
        within timeout: TimeAmount
    ) -> ClientBootstrap {
        let bootstrap = ClientBootstrap(group: loop).connectTimeout(timeout)
        // Time the lookup out slightly earlier, so that the error names DNS rather than the connection.
        let found = addresses(
            of: host,
            on: loop,
            by: .now() + .nanoseconds(timeout.nanoseconds / 10 * 9)
        )
        return bootstrap.resolver(Found(addresses: found))
    }

    /// Returns a readable reason for a failed connection, using the operating system's message if there is one.
    package static func reason(of error: any Error) -> String {
        var cause = error
        if let attempts = error as? NIOConnectionError {
            cause = attempts.dnsAError ?? attempts.connectionErrors.last?.error ?? error
        }
        return (cause as? IOError).map { String(cString: strerror($0.errnoCode)) } ?? "\(cause)"
    }

    /// Resolves a host to addresses without ports; the future fails with a ``NameFailure``.
    package func addresses(
        of host: String,
        on loop: any EventLoop,
        by deadline: NIODeadline
    ) -> EventLoopFuture<[SocketAddress]> {
        if let literal = try? SocketAddress(ipAddress: host, port: 0) {
            return loop.makeSucceededFuture([literal])
        }
        let promise = loop.makePromise(of: [SocketAddress].self)
        let timer = loop.scheduleTask(deadline: min(find(host, promise) ?? deadline, deadline)) {}
        // This also runs if the event loop shuts down before the timer fires.
        timer.futureResult.whenComplete { [self] _ in settle(promise, for: host) }
        return promise.futureResult.always { _ in timer.cancel() }
    }

    /// Adapts one lookup to NIO's separate IPv4 and IPv6 queries; only the IPv4 query reports a failure.
    private struct Found: Resolver, Sendable {
        let addresses: EventLoopFuture<[SocketAddress]>

        func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
            addresses(.inet, port)
        }

        func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
            addresses(.inet6, port).recover { _ in [] }
        }

        func cancelQueries() {}

        private func addresses(
            _ family: NIOBSDSocket.ProtocolFamily,
            _ port: Int
        ) -> EventLoopFuture<[SocketAddress]> {
            addresses.map { all in
                all.filter { $0.protocol == family }.map { address in
                    var address = address
                    address.port = port
                    return address
                }
            }
        }
    }
}
