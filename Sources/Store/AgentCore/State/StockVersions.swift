import Ledger

/// Tells whether an item's stock on hand has moved, even if a sale and a return have left its number as it was.
///
/// The versions aren't stored. Each run starts from a random one, so after a restart everything counts as moved.
struct StockVersions {
    private let first: UInt64
    private var moves: [SKU: UInt64] = [:]

    init(first: UInt64) { self.first = first }

    subscript(sku: SKU) -> UInt64 { first &+ (moves[sku] ?? 0) }

    mutating func noteMove(of sku: SKU) { moves[sku, default: 0] += 1 }
}
