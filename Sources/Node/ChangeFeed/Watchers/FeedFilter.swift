import Ledger

/// Whether a watcher gets every change (`log`), or may get only the latest one for each key (`latest`).
enum FeedMode: String, Sendable {
    case latest
    case log
}

/// Selects the changes that a watcher receives.
///
/// | filter | events |
/// |---|---|
/// | empty | availability over all locations, prices, items, offers, locations |
/// | SKUs | for these SKUs: availability over all locations, prices, items |
/// | locations | at these locations: availability of every item, offers; the locations themselves |
/// | both | for these SKUs: availability and offers at these locations, prices, items; the locations |
struct FeedFilter: Equatable, Sendable {
    /// The SKUs without duplicates, in the order requested.
    let skus: [SKU]
    let locations: [LocationID]
    private let locationSet: Set<LocationID>

    init(skus: [SKU], locations: [LocationID]) {
        self.skus = skus
        self.locations = locations
        locationSet = Set(locations)
    }

    /// The keys that match the filter, or nil if it has no SKUs and so matches any item.
    var keys: [FeedKey]? {
        guard !skus.isEmpty else { return nil }
        var keys = skus.flatMap { [FeedKey.price($0), .item($0)] }
        if locations.isEmpty {
            keys += skus.map { .availability($0) }
        } else {
            for location in locations {
                keys.append(.location(location))
                for sku in skus {
                    keys.append(.availabilityAt(sku, location))
                    keys.append(.offer(sku, location))
                }
            }
        }
        return keys
    }

    /// Returns the scope in which this filter sees a record, or nil if the record doesn't match.
    ///
    /// It doesn't check the record's SKU, because ``keys`` or the hub's index has already done that.
    func scope(of record: FeedRecord) -> FeedRecord.Scope? {
        if record.isOfAlias, skus.isEmpty { return nil }
        switch record.content {
        case .price, .item: return skus.isEmpty && !locationSet.isEmpty ? nil : .overall
        case .location(let location):
            if isEverything { return .overall }
            return locationSet.contains(location.id) ? .overall : nil
        case .stock(let stock):
            if locationSet.isEmpty { return stock.overall == nil ? nil : .overall }
            guard let atLocation = stock.atLocation, locationSet.contains(atLocation.location)
            else { return nil }
            return .atLocation
        case .offer(let offer, _):
            return isEverything || locationSet.contains(offer.location) ? .atLocation : nil
        }
    }

    /// Returns whether the filter lists this location.
    func names(_ location: LocationID) -> Bool { locationSet.contains(location) }

    /// Whether the filter is empty, and so matches every change.
    var isEverything: Bool { skus.isEmpty && locations.isEmpty }
}
