package import Ledger

/// One item with its levels and offers everywhere, as of one position.
package struct ItemView: Equatable, Sendable {
    package var item: Item
    /// Sorted by location id; locations where the item never had stock are absent.
    package private(set) var levels: [LocatedLevel]
    private(set) var totals = LevelTotals()
    /// The latest entry that connected or disconnected one of the levels' stores.
    private(set) var lastLinkChange = Position(0)
    /// Sorted by location id.
    ///
    /// Where nothing is different, there is none; where there is one, there need be no level.
    package var offers: [LocatedOffer]

    package init(item: Item, levels: [LocatedLevel], offers: [LocatedOffer] = []) {
        self.item = item
        self.levels = levels
        self.offers = offers
        for level in levels { count(level) }
    }

    private mutating func count(_ level: LocatedLevel) {
        totals.count(level)
        if let agent = level.place.agent { lastLinkChange = max(lastLinkChange, agent.since) }
    }

    /// Rises with every change of the item, of a level, an offer or a location here; the same on
    /// every node that shows the same state.
    package var version: UInt64 {
        offers.reduce(item.version &+ totals.versions) { $0 &+ $1.version }
    }

    /// The level at a location, nil where the item never had stock.
    package func level(at location: LocationID) -> LocatedLevel? {
        let index = levels.insertionIndex(of: location) { $0.place.location }
        guard index < levels.count, levels[index].place.location == location else { return nil }
        return levels[index]
    }

    /// What is different at a location.
    package func offer(at location: LocationID) -> LocatedOffer? {
        let index = offers.insertionIndex(of: location) { $0.location }
        guard index < offers.count, offers[index].location == location else { return nil }
        return offers[index]
    }

    /// The price that holds at a location, or everywhere else when it is nil; nil without any.
    package func price(at location: LocationID?) -> Money? {
        if let location, let price = offer(at: location)?.price { return price }
        return item.currency.isEmpty ? nil : Money(amount: item.price, currency: item.currency)
    }

    /// About what it takes in memory.
    package var memoryBytes: Int {
        let details = item.barcodes.reduce(item.image.utf8.count) { $0 + 32 + $1.utf8.count }
        // Places are shared by all items. Not by the array's capacity, which a copy changes unasked.
        let rows = MemoryLayout<LocatedLevel>.stride * levels.count + 80 * offers.count
        return item.attributes.reduce(
            192 + item.title.utf8.count + details + rows
        ) { $0 + 64 + $1.name.utf8.count + $1.value.utf8.count }
    }
}

extension ItemView {
    /// Replaces the level at its location, or adds it in order.
    package mutating func set(_ level: LocatedLevel) {
        count(level)
        let index = levels.insertionIndex(of: level.place.location) { $0.place.location }
        if index < levels.count, levels[index].place.location == level.place.location {
            totals.count(levels[index], times: -1)
            levels[index] = level
        } else {
            // Or a new shop would double what each item takes.
            levels.reserveCapacity(levels.count + 1)
            levels.insert(level, at: index)
        }
    }

    /// Replaces the offer at its location, or adds it in order.
    package mutating func set(_ offer: LocatedOffer) {
        let index = offers.insertionIndex(of: offer.location) { $0.location }
        if index < offers.count, offers[index].location == offer.location {
            offers[index] = offer
        } else {
            offers.insert(offer, at: index)
        }
    }

    /// Takes up what locations have become, unless it knows something newer.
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

/// A level and where it is.
package struct LocatedLevel: Equatable, Sendable {
    package var place: LocationInfo
    package var level: StockLevel

    /// The part of `level.allotted` that the store's agent can return.
    ///
    /// The rest is held by tills, or frozen.
    package var allotment: Quantity

    package init(place: LocationInfo, level: StockLevel, allotment: Quantity = 0) {
        self.place = place
        self.level = level
        self.allotment = allotment
    }

    /// The level with the agent's allotment counted as available, since those units are on the shelf.
    package var shelf: StockLevel { level.returning(allotment) }

    /// The level as a request would find it now, after a recall if the store can be reached.
    package var reachable: StockLevel { place.agent?.isConnected == true ? shelf : level }
}

/// An item's price at one location, where it has one of its own.
package struct LocatedOffer: Equatable, Sendable {
    package var location: LocationID
    /// Nil: the item's own holds, and something else is different.
    package var price: Money?
    package var version: UInt64

    package init(_ offer: Offer) {
        location = offer.location
        price = offer.price
        version = offer.version
    }
}

extension Array {
    /// The first index whose location isn't before `location`, in an array that is sorted by it.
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
