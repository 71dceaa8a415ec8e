import Ledger
import NodeInterface
import Synchronization

/// A cache of items with their levels and offers, which the node's loop updates and any thread can read.
///
/// Readers always see exactly the state at `position`, because the loop updates the position and all changed entries
/// under one lock. A missing item must be fetched by the loop. Items are cached under their first SKU.
final class AvailabilityView: Sendable {
    /// A change made by an applied batch, which is ignored if it concerns an older item that isn't cached.
    enum Change {
        /// An item that didn't exist before, which must precede its levels and offers.
        ///
        /// It is cached if there is free space. Unless it is read first, it leaves when one of its levels changes again.
        case newItem(Item, ItemKey)
        case item(Item, ItemKey)
        case level(ItemKey, LocatedLevel)
        case offer(ItemKey, LocatedOffer)
        /// An edited location, which may appear in any cached item.
        case location(LocationInfo)
    }

    private struct Content {
        var position = Position(0)
        var entries: ViewEntries
        /// The locations that have changed, which each entry picks up lazily when it is next read.
        var locations: [LocationID: LocationInfo] = [:]
        var locationChanges = 0
        var locationsChangedAt = Position(0)
        /// A position after which no item, cached or not, has been added or edited.
        var catalogueChangedAt = Position(0)

        mutating func apply(_ change: Change) {
            switch change {
            case .newItem(let item, let key):
                entries.insertUnused(
                    .init(sku: item.firstSKU, since: position, locationChanges: locationChanges)
                )
                apply(.item(item, key))
            case .item(let item, let key):
                edit(entries.slot(of: item.firstSKU)) { entry in
                    let (levels, offers) = (entry.view?.levels ?? [], entry.view?.offers ?? [])
                    entry.view = ItemView(item: item, levels: levels, offers: offers)
                    entry.key = key
                }
            case .level(let key, let level):
                guard let slot = entries.slot(of: key) else { return }
                // Following the sales of items that nobody reads here would add a tenth to the cost of each write.
                if entries.isUnrequested(slot, withLevelAt: level.place.location) {
                    entries.remove(slot)
                } else {
                    edit(slot) { $0.view?.set(level) }
                }
            case .offer(let key, let offer): edit(entries.slot(of: key)) { $0.view?.set(offer) }
            case .location(let location):
                locations[location.location] = location
                locationChanges += 1
                locationsChangedAt = position
            }
        }

        private mutating func edit(_ slot: Int?, _ change: (inout ViewEntries.Entry) -> Void) {
            guard let slot else { return }
            entries.edit(slot) { [position] entry in
                change(&entry)
                entry.since = position
            }
        }
    }

    private let content: Mutex<Content>

    init(countMax: Int, bytesMax: Int) {
        content = Mutex(Content(entries: ViewEntries(countMax: countMax, bytesMax: bytesMax)))
    }

    /// Returns the items in the requested order with their position, or nil if any of them isn't cached.
    ///
    /// The cached items are marked as recently used even on a miss, so that fetching the others doesn't evict them.
    func read(_ skus: [SKU]) -> (items: [ItemView?], position: Position)? {
        content.withLock { content in
            let (locations, locationChanges) = (content.locations, content.locationChanges)
            var items: [ItemView?] = []
            items.reserveCapacity(skus.count)
            for sku in skus {
                let found = content.entries.read(sku) { entry -> ItemView? in
                    if entry.locationChanges != locationChanges {
                        entry.view?.refreshLocations(locations)
                    }
                    entry.locationChanges = locationChanges
                    return entry.view
                }
                if let found { items.append(found) }
            }
            return items.count == skus.count ? (items, content.position) : nil
        }
    }

    /// Returns the view's position if the items are certainly unchanged since `earlier`, and nil otherwise.
    func position(ifUnchanged skus: [SKU], since earlier: Position) -> Position? {
        content.withLock { content in
            guard content.position >= earlier, content.locationsChangedAt <= earlier else {
                return nil
            }
            for sku in skus where content.entries.read(sku, { $0.since <= earlier }) != true {
                return nil
            }
            return content.position
        }
    }

    /// Returns the view's position if certainly no item was added or edited after `earlier`, and nil otherwise.
    func position(ifCatalogueUnchangedSince earlier: Position) -> Position? {
        content.withLock {
            $0.catalogueChangedAt <= earlier && earlier <= $0.position ? $0.position : nil
        }
    }

    /// Caches an item, which the loop must have fetched at the view's current position.
    func insert(_ view: ItemView?, for sku: SKU, key: ItemKey?) {
        content.withLock {
            $0.entries.insert(
                .init(
                    sku: sku,
                    key: key,
                    view: view,
                    since: $0.position,
                    locationChanges: $0.locationChanges
                )
            )
        }
    }

    /// Advances the view to `position` by applying, in order, the changes since its previous position.
    func advance(to position: Position, by changes: [Change], editsCatalogue: Bool = false) {
        content.withLock { content in
            content.position = position
            if editsCatalogue { content.catalogueChangedAt = position }
            for change in changes { content.apply(change) }
        }
    }

    /// Returns whether the SKU is cached, either as an item or as known not to exist.
    func contains(_ sku: SKU) -> Bool { content.withLock { $0.entries.contains(sku) } }

    /// Returns whether the SKU is cached, and marks it as recently used so that the next fetch doesn't evict it.
    func keep(_ sku: SKU) -> Bool { content.withLock { $0.entries.read(sku) { _ in } != nil } }

    /// Returns whether the item with this key is cached.
    func contains(key: ItemKey) -> Bool { content.withLock { $0.entries.slot(of: key) != nil } }

    var count: Int { content.withLock { $0.entries.count } }

    /// The approximate memory used by all entries.
    var bytes: Int { content.withLock { $0.entries.bytes } }

    /// Empties the cache and sets its position.
    func removeAll(at position: Position) {
        content.withLock {
            let none = ViewEntries(countMax: $0.entries.countMax, bytesMax: $0.entries.bytesMax)
            $0 = Content(position: position, entries: none, catalogueChangedAt: position)
        }
    }
}
