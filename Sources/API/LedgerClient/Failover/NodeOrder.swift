/// In which order a client asks the nodes that it knows.
enum NodeOrder {
    /// The order for a client of a name: always the same, and any other for other names.
    ///
    /// So clients spread over the nodes by themselves, and those of a node that is gone over all the others: each pair
    /// of a name and a node has a number of its own, and the order is that of the numbers.
    static func nodes(_ nodes: [NodeAddress], for name: String?) -> [NodeAddress] {
        guard let name else { return nodes }
        return nodes.map { ($0, number(of: "\(name) \($0)")) }
            .sorted { $0.1 < $1.1 }
            .map(\.0)
    }

    /// FNV-1a, and a last stir, since addresses differ in their last letters.
    private static func number(of text: String) -> UInt64 {
        var hash: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in text.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
        hash ^= hash >> 33
        hash &*= 0xff51_afd7_ed55_8ccd
        return hash ^ hash >> 33
    }
}
