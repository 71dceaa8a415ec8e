import Ledger

/// The subject of a feed event; a later event with the same key supersedes an earlier one.
enum FeedKey: Hashable, Sendable {
    /// An item's availability over all locations that sell online.
    case availability(SKU)
    case availabilityAt(SKU, LocationID)
    case price(SKU)
    /// An item's price and attributes at one location.
    case offer(SKU, LocationID)
    case item(SKU)
    case location(LocationID)
}

/// The type of an event, as sent in its `event:` field.
enum FeedEventKind: String, Sendable {
    case availability
    case price
    case item
    case location
}
