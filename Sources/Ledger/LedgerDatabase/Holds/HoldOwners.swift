import Ledger

/// Interns the owners of open holds, and counts each owner's holds.
///
/// A hold refers to its owner by a small number, which is reused once that owner has no open holds.
struct HoldOwners {
    private struct Entry {
        var owner: Owner
        var count: UInt32 = 1
        /// The next entry in the free list, if this entry is unused.
        var nextUnused: UInt32?
    }

    private static let entriesPerPage = 4_096

    private(set) var index = SlotIndex()
    /// The entries, split into pages because every cart is an owner and growing one array would copy megabytes.
    private var pages: [[Entry]] = []
    private var firstUnused: UInt32?
    /// The owner that `count(of:)` found last; `add` usually follows for the same owner, and then skips hashing.
    private var last: UInt32?

    subscript(number: UInt32) -> Owner { self[entry: number].owner }

    private subscript(entry number: UInt32) -> Entry {
        let (page, offset) = Self.locate(number)
        return pages[page][offset]
    }

    private static func locate(_ number: UInt32) -> (page: Int, offset: Int) {
        (Int(number) / entriesPerPage, Int(number) % entriesPerPage)
    }

    /// Mutates an entry in place; a subscript setter would copy the owner out and back in.
    private mutating func change(_ number: UInt32, _ body: (inout Entry) -> Void) {
        let (page, offset) = Self.locate(number)
        body(&pages[page][offset])
    }

    func prefetchEntry(_ hash: UInt64) {
        guard let number = index.guess(hash) else { return }
        let (page, offset) = Self.locate(UInt32(number))
        pages[page].prefetch(offset)
    }

    mutating func count(of owner: Owner) -> Int {
        guard let number = number(of: owner) else { return 0 }
        last = number
        return Int(self[entry: number].count)
    }

    /// Increments the owner's count of holds, and returns the owner's number.
    mutating func add(_ owner: Owner) -> UInt32 {
        if let number = last.flatMap({ self[$0] == owner ? $0 : nil }) ?? number(of: owner) {
            change(number) { $0.count += 1 }
            return number
        }
        let number = firstUnused ?? UInt32(index.count)
        if firstUnused != nil {
            firstUnused = self[entry: number].nextUnused
            change(number) { $0 = Entry(owner: owner) }
        } else {
            if index.count.isMultiple(of: Self.entriesPerPage) { pages.append([]) }
            pages[pages.count - 1].append(Entry(owner: owner))
        }
        index.insert(Int(number), hash: owner.slotHash)
        return number
    }

    private func number(of owner: Owner) -> UInt32? {
        index.slot(owner.slotHash) { self[UInt32($0)] == owner }.map(UInt32.init)
    }

    /// Decrements an owner's count of holds, and frees its number when the count reaches zero.
    mutating func remove(_ number: UInt32) {
        change(number) { $0.count -= 1 }
        guard self[entry: number].count == 0 else { return }
        index.remove(Int(number), hash: self[number].slotHash)
        change(number) { [firstUnused] in $0.nextUnused = firstUnused }
        firstUnused = number
        last = nil
    }
}
