import Glibc
import NIOCore
import ProcessSupport
import RaftTransport

/// Checks that a process can listen on its addresses, before the process reports that it has started.
enum ListenAddressCheck {
    /// Throws for the first address that can't be resolved, is in use or isn't local, and names the flag to change.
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
                    "\(beginning): the host name can't be resolved; use \(remedy), which needs no name server"
                )
            }
            switch failure(at: resolved) {
            case EADDRINUSE:
                throw CommandFailure(
                    "\(beginning): another process is listening there; choose another address with \(flag)"
                )
            case EADDRNOTAVAIL:
                throw CommandFailure(
                    "\(beginning): it is not an address of this machine; behind NAT or in a container, use \(remedy)"
                )
            // The real listener reports any other error when it binds.
            default: continue
            }
        }
    }

    /// Tries to bind the address, and returns the error number if that fails.
    ///
    /// It doesn't listen, because a client that connected at that moment would never get an answer.
    private static func failure(at resolved: SocketAddress) -> CInt? {
        let probe = socket(resolved.protocol.rawValue, CInt(SOCK_STREAM.rawValue), 0)
        guard probe >= 0 else { return errno }
        defer { close(probe) }
        // Ignore connections of an earlier run that linger in TIME_WAIT.
        var reuses: CInt = 1
        setsockopt(probe, SOL_SOCKET, SO_REUSEADDR, &reuses, socklen_t(MemoryLayout<CInt>.size))
        return resolved.withSockAddr { bind(probe, $0, socklen_t($1)) == 0 ? nil : errno }
    }
}
