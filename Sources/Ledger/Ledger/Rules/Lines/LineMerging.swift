/// The total of all of a command's lines for one SKU and location.
struct MergedLine {
    let sku: SKU
    let location: LocationID
    let key: LevelKey
    var quantity: Quantity
}

/// The operation that a command performs on its lines, which decides the location states that allow it.
enum LinePurpose {
    /// Reserves stock, which only an ACTIVE location allows, because a DRAINING one takes no new holds.
    case promise
    /// Sells or ships stock, which any location allows unless it is CLOSED.
    case take
    /// Receives goods, which only an ACTIVE location allows, because a DRAINING one is being emptied.
    case bring
    /// Corrects a quantity, which any location allows unless it is CLOSED.
    case correct
    /// Takes back sold goods, even of an archived item, which any location allows unless it is CLOSED.
    case takeBack
    /// Books something that has already happened, which every location allows.
    case record
}

/// A command's lines after they were looked up and merged, or the first refusal that this found.
enum LineResolution {
    case merged([MergedLine])
    case refused(Refusal)
}

extension LedgerRules {
    /// Looks up each line's level and merges lines with the same SKU and location, so that no unit is promised twice.
    static func resolve<State: LedgerRows>(
        _ lines: [StockLine],
        to purpose: LinePurpose,
        _ state: inout State
    ) throws(State.Failure) -> LineResolution {
        var table = SlotTable<LevelKey>()
        var merged: [MergedLine] = []
        merged.reserveCapacity(lines.count)
        for line in lines {
            guard let location = try state.locationKey(line.location) else {
                return .refused(.locationNotFound(line.location))
            }
            guard let item = try state.itemKey(line.sku) else {
                return .refused(.itemNotFound(line.sku))
            }
            let found = MergedLine(
                sku: line.sku,
                location: line.location,
                key: LevelKey(location: location, item: item),
                quantity: line.quantity
            )
            if let refusal = try unusable(found, to: purpose, &state) {
                return .refused(refusal)
            }
            if let slot = table.slot(of: found.key, in: merged, by: { $0.key }) {
                // The sum can't overflow: there are at most `linesMax` lines of at most `quantityMax` units.
                merged[slot].quantity += line.quantity
            } else {
                merged.append(found)
            }
        }
        return .merged(merged)
    }

    /// Returns a refusal if the state of the line's location or item forbids `purpose`.
    static func unusable<State: LedgerRows>(
        _ line: MergedLine,
        to purpose: LinePurpose,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        guard purpose != .record else { return nil }
        switch try state.locationState(line.key.location) {
        case .closed: return .locationClosed(line.location)
        case .draining where purpose == .bring || purpose == .promise:
            return .locationClosed(line.location)
        case .active, .draining, nil: break
        }
        guard purpose != .takeBack else { return nil }
        return try state.itemState(line.key.item) == .archived ? .itemArchived(line.sku) : nil
    }

    /// Returns the level key of a reservation's line, whose item and location must exist.
    static func levelKey<State: LedgerRows>(
        _ line: ReservationLine,
        _ state: inout State
    ) throws(State.Failure) -> LevelKey {
        try levelKey(line.sku, line.location, &state)
    }

    /// Returns the first SKU and the location id of an existing level.
    static func names<State: LedgerRows>(
        of key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> (sku: SKU, location: LocationID) {
        guard let location = try state.location(key.location)?.id,
            let sku = try state.item(key.item)?.firstSKU
        else { preconditionFailure("items and locations are never deleted") }
        return (sku, location)
    }

    /// Returns the level key of an item and a location that must both exist.
    static func levelKey<State: LedgerRows>(
        _ sku: SKU,
        _ location: LocationID,
        _ state: inout State
    ) throws(State.Failure) -> LevelKey {
        guard
            let location = try state.locationKey(location),
            let item = try state.itemKey(sku)
        else { preconditionFailure("items and locations are never deleted") }
        return LevelKey(location: location, item: item)
    }
}
