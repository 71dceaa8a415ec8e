import Ledger

/// The keys of the levels whose rows in the `level` table are out of date, binned by neighbouring keys.
///
/// In a large ledger, updating `level` directly would write one page per change, so changes are appended to
/// `level_pending` instead. A sweep over the bins then updates `level`; the longer the sweep, the more changes share
/// each page write.
struct PendingLevels {
    /// The levels that one step of the sweep writes to the `level` table.
    struct Slice {
        var keys: [LevelKey] = []
        /// The last row of `level_pending` that can be deleted once this slice is written.
        var supersedes: UInt64
    }

    private struct Bin {
        var keys: [LevelKey] = []
        /// The first row of `level_pending` that changed a level in this bin, or `UInt64.max` if the bin is empty.
        var firstNumber = UInt64.max
    }

    /// The cache pin of a level with pending changes, which keeps it in memory until the sweep reaches it.
    static let pin = UInt64.max
    private static let binCount = 1_024
    /// The number of low key bits that binning ignores, so that levels on the same few pages share a bin.
    private static let neighbourBits = 10

    private var bins = [Bin](repeating: Bin(), count: binCount)
    /// The next bin that the sweep takes.
    private var hand = 0
    /// The number of level changes since the current sweep began.
    private var changes = 0

    /// The keys of all levels with pending changes, in no particular order.
    var keys: some Sequence<LevelKey> { bins.lazy.flatMap(\.keys) }

    /// Adds a level that has no pending change yet; `number` is the row of `level_pending` for its change.
    /// - Precondition: `number` is greater than in all earlier calls.
    mutating func insert(_ key: LevelKey, number: UInt64) {
        let hash = SlotHash.of(key.rawValue >> Self.neighbourBits)
        let index = Int(hash % UInt64(Self.binCount))
        if bins[index].keys.isEmpty { bins[index].firstNumber = number }
        bins[index].keys.append(key)
    }

    /// Advances the sweep for `count` new changes, at a pace that completes it after `sweepChanges` changes.
    ///
    /// `lastNumber` is the row of `level_pending` for the last of the new changes.
    mutating func take(after count: Int, sweepChanges: Int, lastNumber: UInt64) -> Slice {
        changes += count
        let end = min(changes * Self.binCount / max(sweepChanges, 1), Self.binCount)
        var keys: [LevelKey] = []
        while hand < end {
            keys += bins[hand].keys
            // Keep the bin's capacity, because it will fill up again.
            bins[hand].keys.removeAll(keepingCapacity: true)
            bins[hand].firstNumber = .max
            hand += 1
        }
        if hand == Self.binCount {
            hand = 0
            changes = 0
        }
        let first = bins.reduce(UInt64.max) { min($0, $1.firstNumber) }
        return Slice(keys: keys, supersedes: first == .max ? lastNumber : first - 1)
    }
}
