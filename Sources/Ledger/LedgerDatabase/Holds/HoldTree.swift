import Ledger

/// A hold's expiry time and key, which together order holds for expiry.
struct Expiry: Comparable {
    var time: LogTime
    /// The hold's key, which is the sequence number of the journal row that created it.
    var key: UInt64

    /// A sentinel that sorts after the expiry of every hold.
    static let last = Expiry(time: HoldChunk.never, key: .max)

    static func < (left: Self, right: Self) -> Bool {
        left.time == right.time ? left.key < right.key : left.time < right.time
    }
}

/// A radix tree of open holds by key, in which each node records the earliest expiry below it.
///
/// A change touches one path, so no answer ever waits for a resize or a rebuild. The root has one branch per 16 million
/// journal rows that include an open hold, and other nodes have at most 64.
struct HoldTree {
    /// This node holds the keys for which `key >> bits` equals `prefix`.
    private var prefix: UInt64 = 0
    private var bits: UInt64 = 5 * HoldChunk.bits
    /// The child nodes, sorted by prefix; a leaf has none, and uses `chunk` instead.
    private var branches: [HoldTree] = []
    private var chunk = HoldChunk()
    private var isChanged = false
    private(set) var first = Expiry.last

    private var isLeaf: Bool { bits == HoldChunk.bits }

    /// Whether the node has no holds and no children, including emptied children whose change is still unwritten.
    var isEmpty: Bool { branches.isEmpty && chunk.holds.isEmpty }

    func hold(_ key: UInt64) -> HoldChunk.Hold? {
        guard !isLeaf else { return chunk.hold(at: HoldChunk.slot(of: key)) }
        let (index, isThere) = branch(for: key)
        return isThere ? branches[index].hold(key) : nil
    }

    /// Inserts or replaces the hold under `key`, or removes it if `hold` is nil.
    mutating func set(_ hold: HoldChunk.Hold?, for key: UInt64, isChange: Bool = true) {
        isChanged = isChanged || isChange
        if isLeaf {
            if let hold { chunk.put(hold) } else { chunk.remove(at: HoldChunk.slot(of: key)) }
        } else {
            let (index, isThere) = branch(for: key)
            if !isThere {
                var branch = HoldTree()
                branch.bits = bits - HoldChunk.bits
                branch.prefix = key >> branch.bits
                branches.insert(branch, at: index)
            }
            branches[index].set(hold, for: key, isChange: isChange)
        }
        if first.key == key {
            findFirst()
        } else if let hold {
            first = min(first, Expiry(time: hold.expireTime, key: key))
        }
    }

    /// Passes each chunk that changed since the last call to `take`, in order, and then removes empty nodes.
    mutating func takeChanges(_ take: (_ number: UInt64, HoldChunk) -> Void) {
        isChanged = false
        guard !isLeaf else { return take(prefix, chunk) }
        var index = 0
        while index < branches.count {
            if branches[index].isChanged { branches[index].takeChanges(take) }
            if branches[index].isEmpty { branches.remove(at: index) } else { index += 1 }
        }
    }

    private mutating func findFirst() {
        first = .last
        for index in branches.indices { first = min(first, branches[index].first) }
        for hold in chunk.holds {
            let key = HoldChunk.key(chunk: prefix, slot: hold.slot)
            first = min(first, Expiry(time: hold.expireTime, key: key))
        }
    }

    /// Finds the child for a key, or its insertion point, searching from the end because the newest holds are there.
    private func branch(for key: UInt64) -> (index: Int, isThere: Bool) {
        let wanted = key >> (bits - HoldChunk.bits)
        var index = branches.count
        while index > 0, branches[index - 1].prefix >= wanted {
            index -= 1
            if branches[index].prefix == wanted { return (index, true) }
        }
        return (index, false)
    }
}
