import Ledger

/// The changes that a command would make to levels, collected before the command is validated.
struct ModelDeltas {
    struct Delta {
        let slot: Slot
        var onHand: Quantity = 0
        var reserved: Quantity = 0
        var allotted: Quantity = 0
    }

    private(set) var deltas: [Delta] = []
    /// Whether a level's version rises even if its deltas cancel out.
    var countsAsMoved = false

    mutating func addOnHand(_ quantity: Quantity, at slot: Slot) {
        change(slot) { $0.onHand += quantity }
    }

    /// Adds promised units to a level: as allotted if the owner is a store, and otherwise as reserved.
    mutating func addPromised(_ quantity: Quantity, to owner: Owner, at slot: Slot) {
        change(slot) { delta in
            switch owner.kind {
            case .store: delta.allotted += quantity
            case .customer, .order: delta.reserved += quantity
            }
        }
    }

    /// Returns the level with the deltas applied, and its version raised if anything changed.
    func applied(to level: StockLevel, at slot: Slot) -> StockLevel {
        guard let delta = deltas.first(where: { $0.slot == slot }) else { return level }
        var level = level
        level.onHand += delta.onHand
        level.reserved += delta.reserved
        level.allotted += delta.allotted
        if countsAsMoved || delta.onHand | delta.reserved | delta.allotted != 0 {
            level.version += 1
        }
        return level
    }

    private mutating func change(_ slot: Slot, _ body: (inout Delta) -> Void) {
        if let index = deltas.firstIndex(where: { $0.slot == slot }) {
            body(&deltas[index])
        } else {
            var delta = Delta(slot: slot)
            body(&delta)
            deltas.append(delta)
        }
    }
}

/// The purpose of a stock movement, which decides whether a draining location allows it.
enum ModelPurpose {
    case promise
    case take
    case bring
    case correct
}

/// The model's rules for receiving, selling and adjusting stock.
extension ModelState {
    func apply(_ deltas: ModelDeltas) {
        for delta in deltas.deltas {
            let level = deltas.applied(to: levels[delta.slot.index], at: delta.slot)
            if level != levels[delta.slot.index] { set(level, at: delta.slot) }
        }
    }

    /// Changes the units on hand for all lines, or for none.
    func move(
        _ lines: [ModelLine],
        sign: Quantity,
        for purpose: ModelPurpose
    ) -> Outcome {
        if let refusal = refusal(of: lines.map(\.place), for: purpose) {
            return .refused(refusal)
        }
        var deltas = ModelDeltas()
        if purpose == .take, let refusal = shortage(of: lines, deltas) { return .refused(refusal) }
        var views: [LevelView] = []
        for line in lines {
            let place = line.place
            deltas.addOnHand(sign * line.quantity, at: place.level)
            let level = deltas.applied(to: levels[place.level.index], at: place.level)
            guard level.onHand.magnitude <= LedgerLimits.bucketMax.magnitude else {
                return .refused(.quantityOverflow(place.sku, place.location))
            }
            views.append(LevelView(sku: place.sku, location: place.location, level: level))
        }
        apply(deltas)
        return .levels(views)
    }

    /// Returns a refusal that lists the lines with too little stock once `deltas` are applied, or nil.
    func shortage(of lines: [ModelLine], _ deltas: ModelDeltas) -> Refusal? {
        let shortages = lines.compactMap { line -> Shortage? in
            let place = line.place
            let level = deltas.applied(to: levels[place.level.index], at: place.level)
            let available = level.onHand - level.reserved - level.allotted
            guard available < line.quantity else { return nil }
            return Shortage(
                sku: place.sku,
                location: place.location,
                requested: line.quantity,
                available: available
            )
        }
        return shortages.isEmpty ? nil : .insufficientStock(shortages)
    }

    /// Returns the refusal for the first level whose item or location doesn't allow the movement, or nil.
    func refusal(of places: [ModelLevel], for purpose: ModelPurpose) -> Refusal? {
        for place in places {
            let location = standing(place.locationStatus)
            if location == .absent { return .locationNotFound(place.location) }
            let item = standing(place.itemStatus)
            if item == .absent { return .itemNotFound(place.sku) }
            if location == .closed
                || location == .draining && (purpose == .bring || purpose == .promise)
            {
                return .locationClosed(place.location)
            }
            if item == .archived { return .itemArchived(place.sku) }
        }
        return nil
    }

    func standing(_ standing: CatalogueLookup<ItemStatus>) -> ItemStatus {
        switch standing {
        case .certain(let value): return value
        case .lookedUp(let slot):
            guard let item = items[slot.index]?.item else { return .absent }
            return ItemStatus(item.state)
        }
    }

    func standing(_ standing: CatalogueLookup<LocationStatus>) -> LocationStatus {
        switch standing {
        case .certain(let value): return value
        case .lookedUp(let slot):
            guard let location = locations[slot.index]?.location else { return .absent }
            return LocationStatus(location.state)
        }
    }
}

extension ItemStatus {
    init(_ state: Item.State) {
        self =
            switch state {
            case .active: .active
            case .archived: .archived
            }
    }
}

extension LocationStatus {
    init(_ state: Location.State) {
        self =
            switch state {
            case .active: .active
            case .draining: .draining
            case .closed: .closed
            }
    }
}
