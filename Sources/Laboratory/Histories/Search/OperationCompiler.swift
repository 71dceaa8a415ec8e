import Ledger

/// Compiles a history's operations for the search.
///
/// Names become slots, lines of the same level are merged, and catalogue statuses that are certain become constants.
struct OperationCompiler {
    let indexed: IndexedHistory
    var variables = VariableTable()
    private var items: [SKU: CatalogueCertainty<ItemStatus>] = [:]
    private var locations: [LocationID: CatalogueCertainty<LocationStatus>] = [:]
    private var wholeLocations: [LocationID: CatalogueCertainty<Location?>] = [:]
    /// For each reservation, every level that a `Reserve` command for it names, in order.
    private var levelsOfReservation: [ReservationID: [LevelID]] = [:]
    private var sharedIDs: [RequestID: [Command]] = [:]

    struct LevelID: Hashable {
        let sku: SKU
        let location: LocationID
    }

    /// The interval within which an operation may take effect.
    struct Interval {
        let begin: HistoryInstant
        let end: HistoryInstant?
    }

    init(_ indexed: IndexedHistory) {
        self.indexed = indexed
        for request in indexed.requests { learnCatalogue(request) }
        for request in indexed.requests { learnNames(request) }
        for read in indexed.reads { learnNames(read) }
        var commands: [RequestID: [Command]] = [:]
        for request in indexed.requests {
            commands[request.id, default: []].append(request.command)
        }
        for reuse in indexed.reuses { commands[reuse.id, default: []].append(reuse.command) }
        sharedIDs = commands.filter { entry in
            entry.value.contains { $0 != entry.value[0] } || entry.value.count > 1
        }
    }

    /// Returns all operations, ordered by start time.
    mutating func operations() -> [ModelOperation] {
        var operations: [ModelOperation] = []
        for request in indexed.requests { operations.append(operation(request)) }
        for reuse in indexed.reuses { operations.append(operation(reuse)) }
        for read in indexed.reads { operations.append(operation(read)) }
        return operations.sorted { ($0.begin, $0.call) < ($1.begin, $1.call) }
    }

    // MARK: - Collecting names and catalogue statuses

    private mutating func learnCatalogue(_ request: ObservedRequest) {
        if case .refused? = request.answer?.outcome { return }
        learnLocation(request)
        switch request.command {
        case .upsertItem(let command):
            items[command.sku, default: CatalogueCertainty(absent: .absent)].add(
                ItemStatus(command.state),
                begin: request.begin,
                end: request.end
            )
        case .upsertLocation(let command):
            locations[command.id, default: CatalogueCertainty(absent: .absent)].add(
                LocationStatus(command.state),
                begin: request.begin,
                end: request.end
            )
        default: break
        }
    }

    /// Records the location that an upsert produces, with version 0 if no answer reported the version.
    private mutating func learnLocation(_ request: ObservedRequest) {
        guard case .upsertLocation(let command) = request.command else { return }
        var version: UInt64 = 0
        if case .version(let observed)? = request.answer?.outcome { version = observed }
        wholeLocations[command.id, default: CatalogueCertainty(absent: nil)].add(
            Location(command, version: version),
            begin: request.begin,
            end: request.end
        )
    }

    /// Assigns slots to a request's levels in advance, because some operations touch all levels of an item.
    private mutating func learnNames(_ request: ObservedRequest) {
        for line in request.command.lines {
            _ = variables.slot(.level(line.sku, line.location))
        }
        guard case .reserve(let reserve) = request.command else { return }
        for line in reserve.lines {
            let place = LevelID(sku: line.sku, location: line.location)
            if levelsOfReservation[reserve.reservation]?.contains(place) ?? false { continue }
            levelsOfReservation[reserve.reservation, default: []].append(place)
        }
    }

    private mutating func learnNames(_ read: ObservedRead) {
        switch read.report.value {
        case .item(_, let levels):
            for view in levels { _ = variables.slot(.level(view.sku, view.location)) }
        case .level, .location, .reservation, .availability: break
        }
        if case .level(let sku, let location) = read.subject {
            _ = variables.slot(.level(sku, location))
        }
    }

    // MARK: - Operations

    private mutating func operation(_ request: ObservedRequest) -> ModelOperation {
        let interval = Interval(begin: request.begin, end: request.end)
        let identity = identity(request.id, request.command)
        var footprint = Footprint()
        if let identity { footprint.insert(identity.slot) }
        let command = command(request, interval, &footprint)
        return ModelOperation(
            call: request.calls[0],
            begin: request.begin,
            end: request.end,
            logTime: request.answer?.logTime,
            hint: request.answer.map { $0.position.rawValue &* 2 } ?? .max,
            action: .command(command, observed: request.answer?.outcome),
            identity: identity,
            footprint: footprint.slots
        )
    }

    private mutating func operation(_ reuse: ObservedReuse) -> ModelOperation {
        let identity = identity(reuse.id, reuse.command)
        return ModelOperation(
            call: reuse.call,
            begin: reuse.begin,
            end: reuse.end,
            logTime: reuse.answer.logTime,
            hint: reuse.answer.position.rawValue &* 2,
            action: .reuse,
            identity: identity,
            footprint: identity.map { [$0.slot] } ?? []
        )
    }

    private mutating func operation(_ read: ObservedRead) -> ModelOperation {
        // A state that is complete as of an instant existed at that instant or later, so the read takes effect between
        // that instant and its return.
        let begin = read.completeAsOf ?? HistoryInstant(nanoseconds: 0)
        var footprint = Footprint()
        let action = self.read(read, Interval(begin: begin, end: read.end), &footprint)
        return ModelOperation(
            call: read.call,
            begin: begin,
            end: read.end,
            logTime: nil,
            hint: read.report.position.map { $0.rawValue &* 2 &+ 1 } ?? .max,
            action: .read(action),
            identity: nil,
            footprint: footprint.slots
        )
    }

    private mutating func identity(
        _ id: RequestID,
        _ command: Command
    ) -> ModelOperation.SharedIdentity? {
        guard let commands = sharedIDs[id],
            let number = commands.firstIndex(of: command)
        else { return nil }
        return ModelOperation.SharedIdentity(slot: variables.slot(.identity(id)), command: number)
    }

    // MARK: - Names

    mutating func slot(_ variable: Variable, _ footprint: inout Footprint) -> Slot {
        let slot = variables.slot(variable)
        footprint.insert(slot)
        return slot
    }

    /// Returns the levels at which a reservation may have lines.
    func places(of reservation: ReservationID) -> [LevelID] {
        levelsOfReservation[reservation] ?? []
    }

    mutating func place(
        _ place: LevelID,
        _ interval: Interval,
        _ footprint: inout Footprint
    ) -> ModelLevel {
        let item = items[place.sku] ?? CatalogueCertainty(absent: .absent)
        let location = locations[place.location] ?? CatalogueCertainty(absent: .absent)
        let itemStatus = item.value(from: interval.begin, to: interval.end)
        let locationStatus = location.value(from: interval.begin, to: interval.end)
        return ModelLevel(
            sku: place.sku,
            location: place.location,
            level: slot(.level(place.sku, place.location), &footprint),
            itemStatus: itemStatus.map { .certain($0) }
                ?? .lookedUp(slot(.item(place.sku), &footprint)),
            locationStatus: locationStatus.map { .certain($0) }
                ?? .lookedUp(slot(.location(place.location), &footprint))
        )
    }

    /// Returns a lookup of a location's whole record, rather than only its status.
    mutating func whole(
        _ id: LocationID,
        _ interval: Interval,
        _ footprint: inout Footprint
    ) -> CatalogueLookup<Location?> {
        let certainty = wholeLocations[id] ?? CatalogueCertainty(absent: nil)
        return certainty.value(from: interval.begin, to: interval.end).map { .certain($0) }
            ?? .lookedUp(slot(.location(id), &footprint))
    }

    /// Merges lines by level, in the order in which the levels are first named.
    mutating func lines(
        _ lines: [StockLine],
        _ interval: Interval,
        _ footprint: inout Footprint
    ) -> [ModelLine] {
        var merged: [(place: LevelID, quantity: Quantity)] = []
        var index: [LevelID: Int] = [:]
        for line in lines {
            let place = LevelID(sku: line.sku, location: line.location)
            if let known = index[place] {
                merged[known].quantity += line.quantity
            } else {
                index[place] = merged.count
                merged.append((place, line.quantity))
            }
        }
        var result: [ModelLine] = []
        for (place, quantity) in merged {
            result.append(
                ModelLine(
                    place: self.place(place, interval, &footprint),
                    quantity: quantity
                )
            )
        }
        return result
    }
}

/// Collects the variables that an operation touches.
struct Footprint {
    private var members: Set<Slot> = []

    mutating func insert(_ slot: Slot) { members.insert(slot) }

    /// The collected slots, sorted.
    var slots: [Slot] { members.sorted() }
}

extension Command {
    /// The stock lines of a command that receives, adjusts, sells or reserves.
    fileprivate var lines: [StockLine] {
        switch self {
        case .receive(let command): command.lines
        case .adjust(let command): command.lines
        case .sell(let command): command.lines
        case .reserve(let command): command.lines
        default: []
        }
    }
}
