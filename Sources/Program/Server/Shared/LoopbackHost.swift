import NIOCore

/// Recognizes loopback hosts, which no other machine can reach.
enum LoopbackHost {
    static func isLoopback(_ host: String) -> Bool {
        guard let number = (try? SocketAddress(ipAddress: host, port: 0))?.ipAddress else {
            return host.lowercased() == "localhost"
        }
        return number == "::1" || number.hasPrefix("127.")
    }
}
