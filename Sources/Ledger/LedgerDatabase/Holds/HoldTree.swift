import Ledger

/// When a hold expires, and which one it is.
struct Expiry: Comparable {
    var time: LogTime
    /// The hold's key: the sequence of the journal row that created it.
    var key: UInt64

    /// Behind that of every hold.
    static let last = Expiry(time: HoldChunk.never, key: .max)

    static func < (left: Self, right: Self) -> Bool {
        left.time == right.time ? left.key < right.key : left.time < right.time
    }
}

/// Open holds by the digits of their keys; each branch knows which of its own expires first.
///
/// A change touches one path, however many holds there are: nothing doubles or is built anew while answers wait.
/// The root has a branch for each 16 million rows of the journal with an open hold, the others 64 at most.
struct HoldTree {
    /// The keys in it are those that give `prefix` without their lowest `bits`.
    private var prefix: UInt64 = 0
    private var bits: UInt64 = 5 * HoldChunk.bits
    /// Sorted by prefix; a leaf has a chunk instead.
    private var branches: [HoldTree] = []
    private var chunk = HoldChunk()
    private var isChanged = false
    private(set) var first = Expiry.last

    private var isLeaf: Bool { bits == HoldChunk.bits }

    /// Whether it keeps nothing, not even a change.
    var isEmpty: Bool { branches.isEmpty && chunk.holds.isEmpty }

    func hold(_ key: UInt64) -> HoldChunk.Hold? {
        guard !isLeaf else { return chunk.hold(at: HoldChunk.slot(of: key)) }
        let (index, isThere) = branch(for: key)
        return isThere ? branches[index].hold(key) : nil
    }

    /// Puts, replaces or, with nil, removes a hold.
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

    /// Shows each chunk that changed since the last time, in order, and then forgets the empty ones.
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

    /// From the back, where the young holds are.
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
