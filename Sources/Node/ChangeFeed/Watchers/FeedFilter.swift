import Ledger

/// Whether every change is told, or only the last of each key.
enum FeedMode: String, Sendable {
    case latest
    case log
}

/// Which changes a watcher wants.
///
/// | named | it is told |
/// |---|---|
/// | nothing | availability over all locations, prices, items, offers, locations |
/// | SKUs | of these: availability over all locations, prices, items |
/// | locations | of these: availability of every item there, offers there, the locations themselves |
/// | both | of these SKUs: availability and offers at these locations, prices, items; the locations |
struct FeedFilter: Equatable, Sendable {
    /// Each once, in the order asked for.
    let skus: [SKU]
    let locations: [LocationID]
    private let locationSet: Set<LocationID>

    init(skus: [SKU], locations: [LocationID]) {
        self.skus = skus
        self.locations = locations
        locationSet = Set(locations)
    }

    /// The keys it lets through; nil when they can't be listed.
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

    /// How a record shows to a watcher; nil when it doesn't concern it.
    ///
    /// Whether it is of one of the SKUs is not looked at: ``keys`` or the hub's index say that.
    func scope(of record: FeedRecord) -> FeedRecord.Scope? {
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
        case .offer(let offer):
            return isEverything || locationSet.contains(offer.location) ? .atLocation : nil
        }
    }

    /// Whether a location is one of those that are named.
    func names(_ location: LocationID) -> Bool { locationSet.contains(location) }

    /// Nothing is named.
    var isEverything: Bool { skus.isEmpty && locations.isEmpty }
}
