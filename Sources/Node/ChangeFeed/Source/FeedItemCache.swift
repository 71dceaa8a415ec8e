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
        /// The position at which `view` was read; later movements are applied to it one by one.
        var asOf: Position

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

    /// Returns whether the item is cached, without counting as a use of it.
    func contains(_ sku: SKU) -> Bool { young.keys.contains(sku) || old.keys.contains(sku) }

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

    /// Moves an item to the young generation and returns its index there, or nil if it isn't cached.
    private mutating func promote(_ sku: SKU) -> [SKU: Entry].Index? {
        if let index = young.index(forKey: sku) { return index }
        guard let cached = old.removeValue(forKey: sku) else { return nil }
        set(cached, for: sku)
        return young.index(forKey: sku)
    }
}
