import Ledger
import NodeInterface

/// Caches items with their stock levels, each exactly as it was at some position of the log.
///
/// The cache has two generations. When the young one is full it replaces the old one, which evicts every item that
/// has not been used since the previous replacement.
struct FeedItemCache {
    struct Entry {
        /// The item, or nil if it doesn't exist.
        var view: ItemView?
        /// The position whose stock `view` had when it was cached; later movements are applied to it one by one.
        var asOf: Position
        /// The item as it was read, if it was edited after `asOf`.
        var laterItem: Item?
        /// The first position to which the item can be taken back, if it couldn't be when it was read.
        var unknownUntil: Position?

        fileprivate var bytes: Int { view?.memoryBytes ?? 0 }
    }

    private var young: [SKU: Entry] = [:]
    private var old: [SKU: Entry] = [:]
    private var youngBytes = 0
    private let generationMax: (count: Int, bytes: Int)

    init(countMax: Int, bytesMax: Int) { generationMax = (countMax / 2, bytesMax / 2) }

    mutating func removeAll() {
        young = [:]
        old = [:]
        youngBytes = 0
    }

    /// Returns whether the item is cached, and reading it again wouldn't bring it closer to `position`.
    ///
    /// This doesn't count as a use of the item.
    func isUsable(_ sku: SKU, at position: Position) -> Bool {
        guard let cached = young[sku] ?? old[sku] else { return false }
        return cached.unknownUntil.map { position < $0 } ?? true
    }

    subscript(sku: SKU) -> Entry? {
        mutating get { promote(sku).map { young.values[$0] } }
    }

    mutating func set(_ cached: Entry, for sku: SKU) {
        youngBytes += cached.bytes - (young.updateValue(cached, forKey: sku)?.bytes ?? 0)
        old[sku] = nil
    }

    /// Evicts the old generation if the young one is full.
    ///
    /// Nothing else evicts, so all the items of one row can be cached together, however large they are.
    mutating func evictIfFull() {
        guard young.count >= generationMax.count || youngBytes >= generationMax.bytes else {
            return
        }
        old = young
        young = [:]
        youngBytes = 0
    }

    /// Applies a movement to the cached item, or returns false if the item must be read from the node instead.
    mutating func apply(
        _ movement: Movement,
        movesHold: Bool,
        of sku: SKU,
        at location: LocationID,
        _ position: Position
    ) -> Bool {
        guard let index = promote(sku) else { return false }
        // The cached item already includes this movement.
        if young.values[index].asOf >= position { return true }
        guard var located = young.values[index].view?.level(at: location) else { return false }
        if located.place.agent != nil, movement.allotted != 0 {
            // `allotted` also counts tills' holds and frozen units, and a movement doesn't say which part it changed.
            guard !movesHold, located.allotment == located.level.allotted else { return false }
            located.allotment = movement.after.allotted
        }
        located.level = movement.after
        // Mutates in place, to avoid copying the levels for each change.
        young.values[index].view?.set(located)
        return true
    }

    /// Applies an edit that the item already had when it was read, or returns false if it must be read again.
    mutating func applyEdit(of sku: SKU, _ position: Position) -> Bool {
        guard var cached = self[sku] else { return false }
        if cached.asOf >= position { return true }
        guard let later = cached.laterItem else { return false }
        cached.view?.item.version += 1
        if cached.view?.item.version == later.version {
            cached.view?.item = later
            cached.laterItem = nil
        }
        set(cached, for: sku)
        return true
    }

    /// Moves an item to the young generation and returns its index there, or nil if it isn't cached.
    private mutating func promote(_ sku: SKU) -> [SKU: Entry].Index? {
        if let index = young.index(forKey: sku) { return index }
        guard let cached = old.removeValue(forKey: sku) else { return nil }
        set(cached, for: sku)
        return young.index(forKey: sku)
    }
}
