/// An item for which the ledger must choose a location, with the total quantity of its lines.
struct UnplacedLine {
    let sku: SKU
    let item: ItemKey
    var quantity: Quantity
}

/// The lines of a `Reserve` command after their items and locations have been looked up.
struct ReserveLines {
    let named: [MergedLine]
    let unplaced: [UnplacedLine]
}

/// The resolved lines of a `Reserve` command, or the first refusal that resolving them found.
enum ReserveResolution {
    case success(ReserveLines)
    case failure(Refusal)
}

/// The rules that choose locations for an order, among ACTIVE ones that sell online, by priority and then id.
///
/// Physical stock is tried at all locations before any backorder, and safety stock is never used. Levels are read only
/// as needed, because a retail chain has hundreds for each item.
extension LedgerRules {
    /// Looks up the items and locations of a `Reserve` command, starting with the lines that name a location.
    static func resolve<State: LedgerRows>(
        _ command: Reserve,
        _ state: inout State
    ) throws(State.Failure) -> ReserveResolution {
        let named: [MergedLine]
        switch try resolve(command.lines, to: .promise, &state) {
        case .refused(let refusal): return .failure(refusal)
        case .merged(let merged): named = merged
        }
        guard !command.unplaced.isEmpty else {
            return .success(ReserveLines(named: named, unplaced: []))
        }
        var unplaced: [UnplacedLine] = []
        for line in command.unplaced {
            guard let item = try state.itemKey(line.sku) else {
                return .failure(.itemNotFound(line.sku))
            }
            if try state.itemState(item) == .archived { return .failure(.itemArchived(line.sku)) }
            // There are at most `placementLinesMax` lines, so a linear search is fast enough.
            if let slot = unplaced.firstIndex(where: { $0.item == item }) {
                unplaced[slot].quantity += line.quantity
            } else {
                unplaced.append(UnplacedLine(sku: line.sku, item: item, quantity: line.quantity))
            }
        }
        return .success(ReserveLines(named: named, unplaced: unplaced))
    }

    /// Chooses a location for each line, without reserving any stock yet.
    static func place<State: LedgerRows>(
        _ lines: [UnplacedLine],
        _ placement: Placement,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        let locations = try state.onlineLocations(limit: placementLimit(lines: lines.count))
        switch placement {
        case .whole: return try placeWhole(lines, at: locations, &state, &pending)
        case .split: return try placeSplit(lines, at: locations, &state, &pending)
        }
    }

    /// Returns the number of locations to try for an order with this many lines.
    static func placementLimit(lines: Int) -> Int {
        min(LedgerLimits.placementLocationsMax, LedgerLimits.placementLevelsMax / max(1, lines))
    }

    /// Chooses the first location that can supply all lines, preferring one that needs no backorders.
    private static func placeWhole<State: LedgerRows>(
        _ lines: [UnplacedLine],
        at locations: [OnlineLocation],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        for backorders in [false, true] {
            search: for location in locations {
                for line in lines {
                    let capacity = try pending.capacity(
                        line.key(location),
                        backorders: backorders,
                        &state
                    )
                    guard capacity >= line.quantity else { continue search }
                }
                return .merged(lines.map { $0.taken($0.quantity, at: location) })
            }
        }
        return try refuse(lines, at: locations, &state, &pending)
    }

    /// Spreads each line across locations in priority order, and uses backorders only after all physical stock.
    ///
    /// Only entries from before ``FeatureVersion/fourthRelease`` are placed like this.
    private static func placeSplit<State: LedgerRows>(
        _ lines: [UnplacedLine],
        at locations: [OnlineLocation],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        var placed: [MergedLine] = []
        var short: [UnplacedLine] = []
        for line in lines {
            var rest = line.quantity
            var taken = [Quantity](repeating: 0, count: locations.count)
            for backorders in [false, true] {
                for index in locations.indices {
                    guard rest > 0 else { break }
                    let key = line.key(locations[index])
                    let capacity = try pending.capacity(key, backorders: backorders, &state)
                    let part = min(rest, capacity - taken[index])
                    taken[index] += part
                    rest -= part
                }
            }
            if rest > 0 { short.append(line) }
            for (index, quantity) in taken.enumerated() where quantity > 0 {
                placed.append(line.taken(quantity, at: locations[index]))
            }
        }
        return short.isEmpty ? .merged(placed) : try refuse(short, at: locations, &state, &pending)
    }

    /// Builds the refusal that lists each line's requested quantity and the total available at all locations.
    private static func refuse<State: LedgerRows>(
        _ lines: [UnplacedLine],
        at locations: [OnlineLocation],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        var shortages: [Shortage] = []
        for line in lines {
            var sum: Quantity = 0
            for location in locations {
                sum += try pending.capacity(line.key(location), backorders: false, &state)
            }
            shortages.append(
                Shortage(sku: line.sku, location: nil, requested: line.quantity, available: sum)
            )
        }
        return .refused(.insufficientStock(shortages))
    }
}

extension UnplacedLine {
    func key(_ location: OnlineLocation) -> LevelKey {
        LevelKey(location: location.key, item: item)
    }

    func taken(_ quantity: Quantity, at location: OnlineLocation) -> MergedLine {
        MergedLine(
            sku: sku,
            location: location.id,
            key: key(location),
            quantity: quantity
        )
    }
}
