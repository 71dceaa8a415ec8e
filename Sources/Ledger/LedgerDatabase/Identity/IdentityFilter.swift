/// Says of most identifiers that never were seen that they are certainly new.
///
/// A blocked Bloom filter: an identity sets two bits in each of the four words of one 32-byte block,
/// so a question costs one cache line. Blocks are in the order of the hashes, so that filling it from
/// the sorted index on disk walks through memory once. When a layer is full the next one has four times
/// its room; at the bound of bytes the last layer takes the rest and errs more often. It never errs
/// the other way.
package struct IdentityFilter {
    private typealias Block = SIMD4<UInt64>

    private struct Layer {
        var blocks: [Block]
        var count = 0

        var isFull: Bool { count >= blocks.count * IdentityFilter.entriesPerBlock }

        func contains(_ hash: UInt64, _ bits: Block) -> Bool {
            blocks[block(hash)] & bits == bits
        }

        mutating func insert(_ hash: UInt64) {
            blocks[block(hash)] |= IdentityFilter.bits(hash)
            count += 1
        }

        func prefetch(_ hash: UInt64) { blocks.prefetch(block(hash)) }

        /// The hash's share of the whole range, in blocks.
        private func block(_ hash: UInt64) -> Int {
            Int(truncatingIfNeeded: (hash << 1).multipliedFullWidth(by: UInt64(blocks.count)).high)
        }
    }

    /// 256 bits for 12 identities: 21 bits each, and one wrong "maybe" in some thousand.
    private static let entriesPerBlock = 12
    private static let blockBytes = 32
    private static let blocksMin = 16_384
    private static let blocksClearedAtOnce = 16

    private var layers: [Layer]
    /// The beginning of the next layer.
    private var cleared: [Block] = []
    private let bytesMax: Int

    /// Room for the expected identities and a quarter more, within the bound.
    package init(expected: Int, bytesMax: Int) {
        self.bytesMax = max(bytesMax, Self.blocksMin * Self.blockBytes)
        let wanted = max(Self.blocksMin, expected / Self.entriesPerBlock * 5 / 4)
        let count = min(wanted, self.bytesMax / Self.blockBytes)
        layers = [Layer(blocks: Array(repeating: .zero, count: count))]
    }

    /// Bytes that the filter takes.
    var byteCount: Int { layers.reduce(cleared.count) { $0 + $1.blocks.count } * Self.blockBytes }

    /// False only if the identity was never inserted.
    package func mayContain(_ hash: UInt64) -> Bool {
        let bits = Self.bits(hash)
        // By index: a layer handed to a closure would be retained and released.
        for index in layers.indices where layers[index].contains(hash, bits) { return true }
        return false
    }

    func prefetch(_ hash: UInt64) {
        for index in layers.indices { layers[index].prefetch(hash) }
    }

    package mutating func insert(_ hash: UInt64) {
        let last = layers.count - 1
        layers[last].insert(hash)
        if layers[last].isFull { clearMore() }
    }

    /// A layer may have hundreds of megabytes, and all nodes come to it at the same entry.
    private mutating func clearMore() {
        let freeBlocks = (bytesMax - byteCount) / Self.blockBytes + cleared.count
        let wanted = min(layers[layers.count - 1].blocks.count * 4, freeBlocks)
        guard wanted >= Self.blocksMin else { return }
        cleared.reserveCapacity(wanted)
        cleared += repeatElement(
            .zero,
            count: min(Self.blocksClearedAtOnce, wanted - cleared.count)
        )
        guard cleared.count == wanted else { return }
        layers.append(Layer(blocks: cleared))
        cleared = []
    }

    /// Chosen by six bits each, of a product that depends on more of the hash than its block does.
    private static func bits(_ hash: UInt64) -> Block {
        let choice = (hash ^ hash >> 32) &* 0x9E37_79B9_7F4A_7C15
        func word(_ shift: UInt64) -> UInt64 {
            1 &<< (choice >> shift) | 1 &<< (choice >> (shift + 6))
        }
        return Block(word(16), word(28), word(40), word(52))
    }
}
