/// Decides the order in which a client tries its nodes.
enum NodeOrder {
    /// Orders the nodes by rendezvous hashing: by the hash of the client's name with each node's address.
    ///
    /// The order is stable for one name and differs between names. Clients therefore spread over the nodes, and a
    /// failed node's clients spread over all the others.
    static func nodes(_ nodes: [NodeAddress], for name: String?) -> [NodeAddress] {
        guard let name else { return nodes }
        return nodes.map { ($0, number(of: "\(name) \($0)")) }
            .sorted { $0.1 < $1.1 }
            .map(\.0)
    }

    /// Hashes with FNV-1a plus a final mixing step, because addresses often differ only in their last characters.
    private static func number(of text: String) -> UInt64 {
        var hash: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in text.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
        hash ^= hash >> 33
        hash &*= 0xff51_afd7_ed55_8ccd
        return hash ^ hash >> 33
    }
}
