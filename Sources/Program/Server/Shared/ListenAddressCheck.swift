import Glibc
import NIOCore
import ProcessSupport
import RaftTransport

/// Checks that a process can listen on its addresses, before the process reports that it has started.
enum ListenAddressCheck {
    /// Fails for the first address that is another's, and names the flag that changes it.
    static func refuse(
        _ program: String,
        _ addresses: [(address: PeerAddress?, flag: String)]
    ) throws {
        for case (let address?, let flag) in addresses {
            let beginning = "\(program) can't listen on \(address)"
            let remedy =
                "\(flag == "--peer-address" ? "--peer-listen" : flag) 0.0.0.0:\(address.port)"
            guard
                let resolved = try? SocketAddress.makeAddressResolvingHost(
                    address.host,
                    port: address.port
                )
            else {
                throw CommandFailure(
                    "\(beginning): no name server knows that name, or none answers; say \(remedy), which needs none"
                )
            }
            switch failure(at: resolved) {
            case EADDRINUSE:
                throw CommandFailure(
                    "\(beginning), where another process does; give another address with \(flag)"
                )
            case EADDRNOTAVAIL:
                throw CommandFailure(
                    "\(beginning), which is no address of this machine; behind NAT or in a container say \(remedy)"
                )
            // Whatever else is wrong is told by whoever listens in earnest.
            default: continue
            }
        }
    }

    /// It binds and doesn't listen: who called just then would be let in, and never be answered.
    private static func failure(at resolved: SocketAddress) -> CInt? {
        let probe = socket(resolved.protocol.rawValue, CInt(SOCK_STREAM.rawValue), 0)
        guard probe >= 0 else { return errno }
        defer { close(probe) }
        // Connections of an earlier run that still linger don't take the address.
        var reuses: CInt = 1
        setsockopt(probe, SOL_SOCKET, SO_REUSEADDR, &reuses, socklen_t(MemoryLayout<CInt>.size))
        return resolved.withSockAddr { bind(probe, $0, socklen_t($1)) == 0 ? nil : errno }
    }
}
