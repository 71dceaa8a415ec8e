import DequeModule
package import Ledger

/// The names of items and locations that may not be in the database yet.
struct UnstoredNames: Sendable {
    private(set) var skus: [ItemKey: SKU] = [:]
    private(set) var locations: [LocationKey: LocationID] = [:]
    /// The names in the order of their log positions, so that they can be dropped once stored.
    private var batches = Deque<(position: Position, names: ChangedNames)>()

    mutating func add(_ names: ChangedNames, at position: Position) {
        guard !names.isEmpty else { return }
        // A key's name never changes, so either value is correct in a conflict.
        skus.merge(names.skus) { $1 }
        locations.merge(names.locations) { $1 }
        batches.append((position, names))
    }

    /// Forgets the names that SQLite has stored.
    mutating func drop(stored: Position) {
        while let first = batches.first, first.position <= stored {
            for key in first.names.skus.keys { skus[key] = nil }
            for key in first.names.locations.keys { locations[key] = nil }
            batches.removeFirst()
        }
    }
}

/// The SKUs and location ids of the rows that one turn of the node's loop created or changed.
package struct ChangedNames: Sendable {
    package var skus: [ItemKey: SKU] = [:]
    package var locations: [LocationKey: LocationID] = [:]

    package init(skus: [ItemKey: SKU] = [:], locations: [LocationKey: LocationID] = [:]) {
        self.skus = skus
        self.locations = locations
    }

    var isEmpty: Bool { skus.isEmpty && locations.isEmpty }
}
