import Glibc
package import NIOCore
package import NIOPosix

extension HostNames {
    /// For one connection to a host, within a time that includes the lookup of its name.
    package func bootstrap(
        to host: String,
        on loop: any EventLoop,
        within timeout: TimeAmount
    ) -> ClientBootstrap {
        let bootstrap = ClientBootstrap(group: loop).connectTimeout(timeout)
        // A little earlier, so that the failure says that it was the name.
        let found = addresses(
            of: host,
            on: loop,
            by: .now() + .nanoseconds(timeout.nanoseconds / 10 * 9)
        )
        return bootstrap.resolver(Found(addresses: found))
    }

    /// Why no connection came about, in the system's words where there are some.
    package static func reason(of error: any Error) -> String {
        var cause = error
        if let attempts = error as? NIOConnectionError {
            cause = attempts.dnsAError ?? attempts.connectionErrors.last?.error ?? error
        }
        return (cause as? IOError).map { String(cString: strerror($0.errnoCode)) } ?? "\(cause)"
    }

    /// Fails with a ``NameFailure``; the addresses have no port.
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
        // Also when the loop ends before.
        timer.futureResult.whenComplete { [self] _ in settle(promise, for: host) }
        return promise.futureResult.always { _ in timer.cancel() }
    }

    /// NIO asks for each family by itself; one of them tells the failure.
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
