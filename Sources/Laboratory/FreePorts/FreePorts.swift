import Foundation
import Synchronization

/// Finds free TCP ports on the loopback interface, for nodes that bind them later.
///
/// A port is unbound until its node starts, and again while the node is down. Two rules keep others from taking it:
///
/// 1. The ports lie below the range that the kernel uses for outgoing connections.
/// 2. A process claims a whole block of ports by binding the block's first port until it exits, and hands out each of
///    the others once. Demos and tests can therefore run side by side.
public enum FreePorts {
    /// Every block of ports is in use.
    public struct Exhausted: Error, CustomStringConvertible {
        public let description = "no free port on 127.0.0.1; stop other demos or benchmarks"
    }

    private static let blockSize = 100
    private static let lowest = 15_000
    /// The unused ports of the block that this process claimed last.
    private static let unused = Mutex<Range<Int>>(0..<0)

    /// Returns ports that no earlier call has returned, in this process or in another running one.
    public static func take(_ count: Int) throws -> [Int] {
        try unused.withLock { unused in
            var ports: [Int] = []
            while ports.count < count {
                guard let port = unused.popFirst() else {
                    unused = try claimBlock()
                    continue
                }
                guard let socket = bindLoopback(port) else { continue }
                close(socket)
                ports.append(port)
            }
            return ports
        }
    }

    private static func claimBlock() throws -> Range<Int> {
        let end = max(lowest + 5_000, firstOutgoingPort()) - blockSize
        // The socket stays open on purpose, because it is the claim.
        for first in stride(from: lowest, through: end, by: blockSize).shuffled()
        where bindLoopback(first) != nil {
            return first + 1..<first + blockSize
        }
        throw Exhausted()
    }

    private static func firstOutgoingPort() -> Int {
        let text = try? String(
            contentsOfFile: "/proc/sys/net/ipv4/ip_local_port_range",
            encoding: .utf8
        )
        let first = text?.split(whereSeparator: \.isWhitespace).first
        return first.flatMap { Int($0) } ?? 32_768
    }

    /// Returns a socket that is bound to the port, or nil if the port is in use.
    private static func bindLoopback(_ port: Int) -> Int32? {
        let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard socket >= 0 else { return nil }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = in_addr_t(0x7F00_0001).bigEndian
        let isBound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
        guard isBound else {
            close(socket)
            return nil
        }
        return socket
    }
}
