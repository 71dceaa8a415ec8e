import Ledger

/// The owners of open holds, each once, with how many they have.
///
/// Holds refer to them by a small number, which is used again once an owner has no open hold left.
struct HoldOwners {
    private struct Entry {
        var owner: Owner
        var count: UInt32 = 1
        /// Of an unused entry: the next one.
        var nextUnused: UInt32?
    }

    private static let entriesPerPage = 4_096

    private(set) var index = SlotIndex()
    /// Each cart is an owner; one array of them all would move megabytes when it grows.
    private var pages: [[Entry]] = []
    private var firstUnused: UInt32?
    /// Whoever asks for an owner's count mostly adds to it next: that saves hashing the text twice.
    private var last: UInt32?

    subscript(number: UInt32) -> Owner { self[entry: number].owner }

    private subscript(entry number: UInt32) -> Entry {
        let (page, offset) = Self.locate(number)
        return pages[page][offset]
    }

    private static func locate(_ number: UInt32) -> (page: Int, offset: Int) {
        (Int(number) / entriesPerPage, Int(number) % entriesPerPage)
    }

    /// In its place: a setter would copy the owner out and in again.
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

    /// Counts one more hold of the owner, and gives the owner's number.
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

    /// Counts one hold less.
    mutating func remove(_ number: UInt32) {
        change(number) { $0.count -= 1 }
        guard self[entry: number].count == 0 else { return }
        index.remove(Int(number), hash: self[number].slotHash)
        change(number) { [firstUnused] in $0.nextUnused = firstUnused }
        firstUnused = number
        last = nil
    }
}
