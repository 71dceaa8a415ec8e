import Ledger

/// Compares the results of reads with the model.
extension ModelState {
    /// Returns whether a read's observed result matches the model, and learns any unknown expiry times from it.
    func accepts(_ read: ModelRead) -> Bool {
        switch read {
        case .level(let place, let observed):
            guard standing(place.itemStatus) != .absent,
                standing(place.locationStatus) != .absent
            else { return observed == nil }
            return observed == levels[place.level.index]
        case .item(let slot, let named, let observed, let observedLevels):
            let item = items[slot.index]?.item
            return item == observed && (item == nil ? [] : views(of: named)) == observedLevels
        case .location(let slot, let observed):
            return locations[slot.index]?.location == observed
        case .reservation(let slot, let observed):
            return accepts(observed, at: slot)
        case .availability(let items):
            return items.allSatisfy(accepts)
        }
    }

    private func accepts(_ observed: Reservation?, at slot: Slot) -> Bool {
        guard let observed, var known = reservations[slot.index] else {
            return observed == nil && reservations[slot.index] == nil
        }
        let knewAll = known.knowsExpireTime && known.knowsMaxExpireTime
        guard known.accept(observed) else { return false }
        if !knewAll { set(known, at: slot) }
        return true
    }

    /// Returns the levels that have ever changed, ordered by location.
    private func views(of named: [NamedLevel]) -> [LevelView] {
        named.filter { levels[$0.slot.index].version > 0 }
            .sorted { $0.location < $1.location }
            .map { LevelView(sku: $0.sku, location: $0.location, level: levels[$0.slot.index]) }
    }

    private func whole(_ location: CatalogueLookup<Location?>) -> Location? {
        switch location {
        case .certain(let location): location
        case .lookedUp(let slot): locations[slot.index]?.location
        }
    }

    private func accepts(_ availability: ModelAvailability) -> Bool {
        let observed = availability.observed
        guard let item = items[availability.item.index]?.item, item.state == .active else {
            return observed.status == .unknownItem && observed.available == 0
        }
        var units: Quantity = 0
        var version = item.version
        for (named, location) in zip(availability.levels, availability.locations) {
            let level = levels[named.slot.index]
            guard level.version > 0, let location = whole(location) else { continue }
            version += level.version + location.version
            let counts = location.sellsOnline && location.state == .active
            guard counts, availability.only == nil || availability.only == location.id
            else { continue }
            units += max(level.onHand - level.reserved - level.allotted, 0)
        }
        return AvailabilityReport(
            sku: observed.sku,
            status: AvailabilityReport.Status(units: units),
            available: min(units, AvailabilityReport.shownMax),
            price: item.price,
            version: version
        ).agrees(with: observed)
    }
}
