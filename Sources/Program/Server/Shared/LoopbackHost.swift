import NIOCore

/// Addresses that no other machine reaches.
enum LoopbackHost {
    static func isOne(_ host: String) -> Bool {
        guard let number = (try? SocketAddress(ipAddress: host, port: 0))?.ipAddress else {
            return host.lowercased() == "localhost"
        }
        return number == "::1" || number.hasPrefix("127.")
    }
}
