import Glibc
import NIOCore

/// Name resolution by the operating system, which uses `/etc/hosts` and DNS.
enum SystemNames {
    /// Resolves a host name, blocking the calling thread.
    static func lookUp(_ host: String) -> Result<[SocketAddress], NameFailure> {
        var hints = addrinfo()
        hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        switch getaddrinfo(host, nil, &hints, &list) {
        case 0: break
        case EAI_AGAIN, EAI_FAIL, EAI_MEMORY, EAI_SYSTEM: return .failure(.unanswered(host))
        default: return .failure(.unknown(host))
        }
        defer { freeaddrinfo(list) }
        let entries = sequence(first: list) { $0?.pointee.ai_next }
        let addresses = entries.compactMap { entry -> SocketAddress? in
            guard let address = UnsafeRawPointer(entry?.pointee.ai_addr) else { return nil }
            switch entry?.pointee.ai_family {
            case AF_INET: return SocketAddress(address.load(as: sockaddr_in.self), host: host)
            case AF_INET6: return SocketAddress(address.load(as: sockaddr_in6.self), host: host)
            default: return nil
            }
        }
        return addresses.isEmpty ? .failure(.unknown(host)) : .success(addresses)
    }
}
