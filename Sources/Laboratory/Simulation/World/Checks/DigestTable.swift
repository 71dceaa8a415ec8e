import Ledger

/// The ledger's digest after each entry, as computed by the first node that applied the entry.
struct DigestTable: Sendable {
    private var digests: [UInt64?] = []

    func digest(at position: Position) -> UInt64? {
        let offset = Int(position.rawValue)
        return digests.indices.contains(offset) ? digests[offset] : nil
    }

    mutating func check(_ mark: DigestMark) throws(Violation) {
        let offset = Int(mark.position.rawValue)
        while digests.count <= offset { digests.append(nil) }
        guard let known = digests[offset] else {
            digests[offset] = mark.digest
            return
        }
        guard known == mark.digest else {
            throw Violation(.equalDigests, "two nodes differ at position \(offset)")
        }
    }
}
