import Ledger
import NodeInterface
import Synchronization

/// Items with their levels and offers in memory, for readers on any thread; kept current by apply.
///
/// Invariant: what readers get is the state at `position`, exactly: the loop that applies
/// updates every entry that a batch changed, and the position, under one lock. An item that isn't
/// there has to be fetched by the loop.
final class AvailabilityView: Sendable {
    /// What one batch changed, for an entry if there is one.
    enum Change {
        /// The item itself; a new one comes before its levels and offers.
        case item(Item, ItemKey)
        case level(SKU, LocatedLevel)
        case offer(SKU, LocatedOffer)
        /// It may stand in any entry.
        case location(LocationInfo)
    }

    private struct Content {
        var position = Position(0)
        var entries: ViewEntries
        /// Locations that have changed: each may stand in every entry, which takes it up when it is read.
        var locations: [LocationID: LocationInfo] = [:]
        var locationChanges = 0
        var locationsChangedAt = Position(0)

        mutating func apply(_ change: Change) {
            switch change {
            case .item(let item, let key):
                edit(item.sku) { entry in
                    let (levels, offers) = (entry.view?.levels ?? [], entry.view?.offers ?? [])
                    entry.view = ItemView(item: item, levels: levels, offers: offers)
                    entry.key = key
                }
            case .level(let sku, let level): edit(sku) { $0.view?.set(level) }
            case .offer(let sku, let offer): edit(sku) { $0.view?.set(offer) }
            case .location(let location):
                locations[location.location] = location
                locationChanges += 1
                locationsChangedAt = position
            }
        }

        private mutating func edit(_ sku: SKU, _ change: (inout ViewEntries.Entry) -> Void) {
            entries.edit(sku) { [position] entry in
                change(&entry)
                entry.since = position
            }
        }
    }

    private let content: Mutex<Content>

    init(countMax: Int, bytesMax: Int) {
        content = Mutex(Content(entries: ViewEntries(countMax: countMax, bytesMax: bytesMax)))
    }

    /// The items in the order asked for with the position they show, or nil if one is missing.
    ///
    /// Those that are there count as read even then, so that the missing ones don't take their place.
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

    /// The view's position, if the items surely are there what they were at an earlier one.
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

    /// Puts in what the loop has fetched at the view's own position.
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

    /// Brings the view to `position` by what changed since the one before, in that order.
    func advance(to position: Position, by changes: [Change]) {
        content.withLock { content in
            content.position = position
            for change in changes { content.apply(change) }
        }
    }

    /// Whether the SKU is in the view, known to exist or not.
    func contains(_ sku: SKU) -> Bool { content.withLock { $0.entries.contains(sku) } }

    /// The same, and it counts as read: what is fetched next doesn't take its place.
    func keep(_ sku: SKU) -> Bool { content.withLock { $0.entries.read(sku) { _ in } != nil } }

    /// The name of an item that is in the view.
    func sku(of key: ItemKey) -> SKU? { content.withLock { $0.entries.sku(of: key) } }

    var count: Int { content.withLock { $0.entries.count } }

    /// About what all entries take in memory.
    var bytes: Int { content.withLock { $0.entries.bytes } }

    /// Forgets everything; the next readers fetch anew.
    func removeAll(at position: Position) {
        content.withLock {
            let none = ViewEntries(countMax: $0.entries.countMax, bytesMax: $0.entries.bytesMax)
            $0 = Content(position: position, entries: none)
        }
    }
}
