import Ledger
import NodeInterface

/// Caches items with their stock levels, each exactly as it was at some position of the log.
///
/// The cache has two generations. When the young one is full it replaces the old one, which evicts every item that
/// has not been used since the previous replacement.
struct FeedItemCache {
    struct Entry {
        /// Nil: there is no such item.
        var view: ItemView?
        /// What `view` contains at least; later movements are told to it one by one.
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

    /// Asking this doesn't count as needing the item.
    func contains(_ sku: SKU) -> Bool { young.keys.contains(sku) || old.keys.contains(sku) }

    subscript(sku: SKU) -> Entry? {
        mutating get { promote(sku).map { young.values[$0] } }
    }

    mutating func set(_ cached: Entry, for sku: SKU) {
        youngBytes += cached.bytes - (young.updateValue(cached, forKey: sku)?.bytes ?? 0)
        old[sku] = nil
    }

    /// Nothing else forgets, so that whatever is needed together can be there together, however large it is.
    mutating func evictIfFull() {
        guard young.count >= generationMax.count || youngBytes >= generationMax.bytes else {
            return
        }
        old = young
        young = [:]
        youngBytes = 0
    }

    /// Tells a movement; false when the item isn't known so well.
    mutating func apply(
        _ movement: Movement,
        movesHold: Bool,
        of sku: SKU,
        at location: LocationID,
        _ position: Position
    ) -> Bool {
        guard let index = promote(sku) else { return false }
        // It had that already when it was read.
        if young.values[index].asOf >= position { return true }
        guard var located = young.values[index].view?.level(at: location) else { return false }
        if located.place.agent != nil, movement.allotted != 0 {
            // The bucket also counts tills' holds and frozen units, and a movement doesn't say which part it changed.
            guard !movesHold, located.allotment == located.level.allotted else { return false }
            located.allotment = movement.after.allotted
        }
        located.level = movement.after
        // In place: the levels must not be copied for each change.
        young.values[index].view?.set(located)
        return true
    }

    /// Moves an item to the young generation, and says where it is there; nil when it isn't known.
    private mutating func promote(_ sku: SKU) -> [SKU: Entry].Index? {
        if let index = young.index(forKey: sku) { return index }
        guard let cached = old.removeValue(forKey: sku) else { return nil }
        set(cached, for: sku)
        return young.index(forKey: sku)
    }
}
