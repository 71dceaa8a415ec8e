/// A Bloom filter that shows, without a disk read, that an identifier has never been seen.
///
/// Each identifier sets two bits in each of the four words of one 32-byte block, so a lookup costs one cache line.
/// Blocks are in hash order, so loading the filter from the sorted index passes through memory once.
/// When a layer is full, a layer of four times its size is added. At the size limit the last layer takes everything
/// else, and false positives increase. There are never false negatives.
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

        /// Maps a hash to a block, preserving the order of hashes.
        private func block(_ hash: UInt64) -> Int {
            Int(truncatingIfNeeded: (hash << 1).multipliedFullWidth(by: UInt64(blocks.count)).high)
        }
    }

    /// The capacity of a 256-bit block, which gives 21 bits per entry and one false positive in a few thousand.
    private static let entriesPerBlock = 12
    private static let blockBytes = 32
    private static let blocksMin = 16_384
    private static let blocksClearedAtOnce = 16

    private var layers: [Layer]
    /// The blocks of the next layer that have been zeroed so far.
    private var cleared: [Block] = []
    private let bytesMax: Int

    /// Creates a filter with capacity for 25% more than the expected entries, limited to `bytesMax`.
    package init(expected: Int, bytesMax: Int) {
        self.bytesMax = max(bytesMax, Self.blocksMin * Self.blockBytes)
        let wanted = max(Self.blocksMin, expected / Self.entriesPerBlock * 5 / 4)
        let count = min(wanted, self.bytesMax / Self.blockBytes)
        layers = [Layer(blocks: Array(repeating: .zero, count: count))]
    }

    /// The filter's size in memory.
    var byteCount: Int { layers.reduce(cleared.count) { $0 + $1.blocks.count } * Self.blockBytes }

    /// Returns false only if the hash was never inserted.
    package func mayContain(_ hash: UInt64) -> Bool {
        let bits = Self.bits(hash)
        // Loop by index, because passing a layer to a closure would retain and release it.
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

    /// Zeroes a few more blocks of the next layer, and adds the layer once it is complete.
    ///
    /// Zeroing hundreds of megabytes at once would stall all nodes at the same log entry.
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

    /// Returns the eight bits that a hash sets in its block, remixed so that they don't depend on the choice of block.
    private static func bits(_ hash: UInt64) -> Block {
        let choice = (hash ^ hash >> 32) &* 0x9E37_79B9_7F4A_7C15
        func word(_ shift: UInt64) -> UInt64 {
            1 &<< (choice >> shift) | 1 &<< (choice >> (shift + 6))
        }
        return Block(word(16), word(28), word(40), word(52))
    }
}
