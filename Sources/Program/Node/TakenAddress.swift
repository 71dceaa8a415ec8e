import Foundation
import NIOCore
import NIOPosix
import RaftTransport

/// Finds out whether a process can listen where it is to, before it says that it has started.
enum TakenAddress {
    /// Fails for the first address that is another's, and names the flag that changes it.
    static func refuse(
        _ program: String,
        _ addresses: [(address: PeerAddress?, flag: String)],
        on loops: any EventLoopGroup
    ) async throws {
        for case (let address?, let flag) in addresses {
            let beginning = "\(program) can't listen on \(address)"
            switch await failure(at: address, on: loops) {
            case EADDRINUSE:
                throw CommandFailure(
                    "\(beginning), where another process does; give another address with \(flag)"
                )
            case EADDRNOTAVAIL:
                let flag = flag == "--peer-address" ? "--peer-listen" : flag
                throw CommandFailure(
                    "\(beginning), which is no address of this machine; behind NAT or in a container say \(flag) 0.0.0.0:\(address.port)"
                )
            // Whatever else is wrong is told by whoever listens in earnest.
            default: continue
            }
        }
    }

    private static func failure(
        at address: PeerAddress,
        on loops: any EventLoopGroup
    ) async -> CInt? {
        do {
            let listener = try await ServerBootstrap(group: loops)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .bind(host: address.host, port: address.port).get()
            try await listener.close()
            return nil
        } catch {
            if case SocketAddressError.unknown = error { return EADDRNOTAVAIL }
            return (error as? IOError)?.errnoCode
        }
    }
}
