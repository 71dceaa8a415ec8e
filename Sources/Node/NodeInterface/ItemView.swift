package import Ledger

/// One item with its stock levels and offers at all locations, as of one position.
package struct ItemView: Equatable, Sendable {
    /// Keeps an item's many strings and arrays behind one reference, because every read copies the view.
    private final class SharedItem: Equatable, Sendable {
        let item: Item
        let measure: Measure
        /// The approximate memory used by the item.
        let bytes: Int

        init(_ item: Item) {
            (self.item, measure) = (item, item.measure)
            let texts =
                item.image.utf8.count + item.product.utf8.count + item.productTitle.utf8.count
            let details = item.barcodes.reduce(texts) { $0 + 32 + $1.utf8.count }
            bytes = (item.attributes + item.options).reduce(192 + item.title.utf8.count + details) {
                $0 + 64 + $1.name.utf8.count + $1.value.utf8.count
            }
        }

        static func == (left: SharedItem, right: SharedItem) -> Bool { left.item == right.item }
    }

    private var shared: SharedItem

    package var item: Item {
        get { shared.item }
        set {
            // The totals are capped in whole units, so they depend on the measure.
            self = ItemView(item: newValue, levels: levels, offers: offers)
        }
    }
    var measure: Measure { shared.measure }
    var isActive: Bool { shared.item.state == .active }
    /// The stock levels, sorted by location id, omitting locations where the item never had stock.
    package private(set) var levels: [LocatedLevel]
    private(set) var totals = LevelTotals()
    /// The position of the latest entry that connected or disconnected any store in `levels`.
    private(set) var lastLinkChange = Position(0)
    /// The item's location-specific offers, sorted by location id.
    ///
    /// A location that overrides nothing has no offer. A location can have an offer without having a stock level.
    package var offers: [LocatedOffer]

    package init(item: Item, levels: [LocatedLevel], offers: [LocatedOffer] = []) {
        shared = SharedItem(item)
        self.levels = levels
        self.offers = offers
        for level in levels { count(level) }
    }

    private mutating func count(_ level: LocatedLevel) {
        totals.count(level, in: measure)
        if let agent = level.place.agent { lastLinkChange = max(lastLinkChange, agent.since) }
    }

    /// A number that increases with each change to the item or its levels, offers or locations, identically on all
    /// nodes.
    package var version: UInt64 {
        offers.reduce(shared.item.version &+ totals.versions) { $0 &+ $1.version }
    }

    /// Returns the stock level at a location, or nil if the item never had stock there.
    package func level(at location: LocationID) -> LocatedLevel? {
        let index = levels.insertionIndex(of: location) { $0.place.location }
        guard index < levels.count, levels[index].place.location == location else { return nil }
        return levels[index]
    }

    /// Returns the location's own offer for this item, if it has one.
    package func offer(at location: LocationID) -> LocatedOffer? {
        let index = offers.insertionIndex(of: location) { $0.location }
        guard index < offers.count, offers[index].location == location else { return nil }
        return offers[index]
    }

    /// Returns the location's own price if it has one, otherwise the item's base price, or nil if there is no price.
    package func price(at location: LocationID?) -> Money? {
        if let location, let price = offer(at: location)?.price { return price }
        let (amount, currency) = (shared.item.price, shared.item.currency)
        return currency.isEmpty ? nil : Money(amount: amount, currency: currency)
    }

    /// The approximate memory used by this value.
    package var memoryBytes: Int {
        // `LocationInfo` is shared, so it isn't counted. Use the arrays' counts, because copying changes their
        // capacity.
        shared.bytes + MemoryLayout<LocatedLevel>.stride * levels.count + 80 * offers.count
    }
}

extension ItemView {
    /// Replaces the stock level at the same location, or inserts it in sorted order.
    package mutating func set(_ level: LocatedLevel) {
        count(level)
        let index = levels.insertionIndex(of: level.place.location) { $0.place.location }
        if index < levels.count, levels[index].place.location == level.place.location {
            totals.count(levels[index], in: measure, times: -1)
            levels[index] = level
        } else {
            // Grow by one slot; the default doubling would double every item's memory when a store opens.
            levels.reserveCapacity(levels.count + 1)
            levels.insert(level, at: index)
        }
    }

    /// Replaces the offer at the same location, or inserts it in sorted order.
    package mutating func set(_ offer: LocatedOffer) {
        let index = offers.insertionIndex(of: offer.location) { $0.location }
        if index < offers.count, offers[index].location == offer.location {
            offers[index] = offer
        } else {
            offers.insert(offer, at: index)
        }
    }

    /// Updates the levels' location details from `locations`, wherever those are newer.
    package mutating func refreshLocations(_ locations: [LocationID: LocationInfo]) {
        for index in levels.indices {
            guard let place = locations[levels[index].place.location],
                place.version > levels[index].place.version
            else { continue }
            var level = levels[index]
            level.place = place
            set(level)
        }
    }
}

/// A stock level together with its location.
package struct LocatedLevel: Equatable, Sendable {
    package var place: LocationInfo
    package var level: StockLevel

    /// The part of `level.allotted` that the store's agent can return; the rest is held by tills or frozen.
    package var allotment: Quantity
    /// The earliest day on which a purchase order should bring more.
    package var expected: CalendarDate?

    package init(place: LocationInfo, level: StockLevel, allotment: Quantity = 0) {
        self.place = place
        self.level = level
        self.allotment = allotment
    }

    /// What a sales channel may show of the level, provided that its item is active.
    package var online: OnlineStock {
        OnlineStock(
            level,
            allotment: place.agent == nil ? nil : allotment,
            isOffered: place.sellsOnline,
            isConnected: place.agent?.isConnected ?? true
        )
    }

    /// The level with the agent's allotment counted as available, since those units are on the shelf.
    package var shelf: StockLevel { level.returning(allotment) }
}

/// An item's offer at one location, which may override the item's price.
package struct LocatedOffer: Equatable, Sendable {
    package var location: LocationID
    /// The location's own price; nil if the item's price applies and the offer overrides something else.
    package var price: Money?
    package var version: UInt64

    package init(_ offer: Offer) {
        location = offer.location
        price = offer.price
        version = offer.version
    }
}

extension Array {
    /// Returns the first index whose location isn't less than `location`; the array must be sorted by location.
    fileprivate func insertionIndex(
        of location: LocationID,
        by id: (Element) -> LocationID
    ) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = low + (high - low) / 2
            if id(self[middle]) < location { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
