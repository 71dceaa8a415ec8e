import DequeModule
package import Ledger
import LedgerDatabase

/// The names of items, locations and recipients that may not be in the database yet.
struct UnstoredNames: Sendable {
    private(set) var skus: [ItemKey: SKU] = [:]
    private(set) var locations: [LocationKey: LocationID] = [:]
    /// The newest change of each recipient, with its position; nil stands for an erasure.
    private var recipients: [ReservationID: (position: Position, recipient: Recipient?)] = [:]
    /// The names in the order of their log positions, so that they can be dropped once stored.
    private var batches = Deque<(position: Position, names: ChangedNames)>()

    mutating func add(_ names: ChangedNames, at position: Position) {
        guard !names.isEmpty else { return }
        // A key's name never changes, so either value is correct in a conflict.
        skus.merge(names.skus) { $1 }
        locations.merge(names.locations) { $1 }
        for change in names.recipients { recipients[change.order] = (position, change.recipient) }
        batches.append((position, names))
    }

    func recipient(of order: ReservationID) -> RecipientStatus {
        guard let change = recipients[order] else { return .unknown }
        return change.recipient.map(RecipientStatus.stored) ?? .erased
    }

    /// Forgets the names that SQLite has stored.
    mutating func drop(stored: Position) {
        while let first = batches.first, first.position <= stored {
            for key in first.names.skus.keys { skus[key] = nil }
            for key in first.names.locations.keys { locations[key] = nil }
            for change in first.names.recipients
            where recipients[change.order]?.position == first.position {
                recipients[change.order] = nil
            }
            batches.removeFirst()
        }
    }
}

/// The SKUs, location ids and recipients that one turn of the node's loop created or changed.
package struct ChangedNames: Sendable {
    package var skus: [ItemKey: SKU] = [:]
    package var locations: [LocationKey: LocationID] = [:]
    package var recipients: [RecipientChange] = []

    package init(skus: [ItemKey: SKU] = [:], locations: [LocationKey: LocationID] = [:]) {
        self.skus = skus
        self.locations = locations
    }

    package var hasErasure: Bool { recipients.contains { $0.recipient == nil } }

    var isEmpty: Bool { skus.isEmpty && locations.isEmpty && recipients.isEmpty }
}
