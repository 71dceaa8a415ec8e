/// The identity index entries that are not merged into the disk index yet, binned by their top bits.
///
/// Inserting each entry directly would write one random page per entry. Instead, a sweep merges whole bins, so that
/// each page receives several entries at once.
/// For durability, each write batch also appends its entries to `identity_pending` as one row. That row is deleted when
/// a sweep that started after it has finished.
struct PendingIdentities {
    /// Consecutive bins that were taken for a merge; lookups must still search them until the merge is committed.
    struct Slice: Sendable {
        let firstBin: Int
        let bins: [[IdentityEntry]]
        /// The last row of `identity_pending` that can be deleted once this slice is merged.
        let supersedes: UInt64?

        var count: Int { bins.reduce(0) { $0 + $1.count } }
    }

    private static let binBits = 10
    private static let binCount = 1 << binBits
    private static let groupBits = 5
    /// The maximum number of entries that a group buffers; it is about one bin's worth, because lookups scan them too.
    private static let unbinnedMax = 256

    private var bins = [[IdentityEntry]](repeating: [], count: binCount)
    /// The newest entries, buffered by groups of neighbouring bins before they are moved into their bins.
    ///
    /// A bin is rarely in the CPU cache, so this lets each cache miss serve several entries.
    private var unbinned = [[IdentityEntry]](repeating: [], count: 1 << groupBits)
    private(set) var count = 0
    /// The next bin that a merge takes.
    private var hand = 0
    /// The last row of `identity_pending` whose entries will all be merged when the current sweep ends.
    private var sweepCovers: UInt64 = 0

    mutating func insert(_ entry: IdentityEntry) {
        let group = Self.group(ofBin: Self.bin(entry.hash))
        unbinned[group].append(entry)
        count += 1
        if unbinned[group].count == Self.unbinnedMax { fillBins(of: group) }
    }

    private mutating func fillBins(of group: Int) {
        for entry in unbinned[group] { bins[Self.bin(entry.hash)].append(entry) }
        unbinned[group].removeAll(keepingCapacity: true)
    }

    /// Appends the sequence numbers of the pending entries with this hash.
    func find(_ hash: UInt64, into sequences: inout [UInt64]) {
        let bin = Self.bin(hash)
        for entry in bins[bin] where entry.hash == hash {
            sequences.append(entry.sequence)
        }
        for entry in unbinned[Self.group(ofBin: bin)] where entry.hash == hash {
            sequences.append(entry.sequence)
        }
    }

    /// Appends the sequence numbers of the entries with this hash in a slice that is being merged.
    static func find(_ hash: UInt64, in slice: Slice, into sequences: inout [UInt64]) {
        let bin = bin(hash) - slice.firstBin
        guard slice.bins.indices.contains(bin) else { return }
        for entry in slice.bins[bin] where entry.hash == hash {
            sequences.append(entry.sequence)
        }
    }

    /// Removes bins for a merge until at most `keeping` entries remain, about `limit` are taken, or the sweep ends.
    ///
    /// `pendingRow` is the last row of `identity_pending` that holds an entry inserted so far.
    mutating func take(keeping: Int, limit: Int, pendingRow: UInt64) -> Slice? {
        guard count > keeping else { return nil }
        if hand == 0 { sweepCovers = pendingRow }
        let firstBin = hand
        var taken: [[IdentityEntry]] = []
        var takenCount = 0
        while hand < Self.binCount, count > keeping, takenCount < limit {
            fillBins(of: Self.group(ofBin: hand))
            let bin = bins[hand]
            // Reserve the bin's old capacity, because it will fill up again.
            bins[hand] = []
            bins[hand].reserveCapacity(bin.count)
            taken.append(bin)
            takenCount += bin.count
            count -= bin.count
            hand += 1
        }
        let isComplete = hand == Self.binCount
        if isComplete { hand = 0 }
        return Slice(
            firstBin: firstBin,
            bins: taken,
            supersedes: isComplete ? sweepCovers : nil
        )
    }

    /// Returns the bin of a hash; bins are equal, ordered ranges of the 63-bit hashes.
    private static func bin(_ hash: UInt64) -> Int {
        Int(truncatingIfNeeded: hash >> UInt64(63 - binBits))
    }

    private static func group(ofBin bin: Int) -> Int { bin >> (binBits - groupBits) }
}
