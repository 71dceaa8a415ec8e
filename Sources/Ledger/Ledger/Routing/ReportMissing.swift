/// Records that staff can't find goods of an order.
///
/// The units stop being reserved, and all units of the item that are promised to nobody there go off sale until they are
/// counted. A delivery then moves on by itself. Any other order is at risk until it is moved or cancelled.
public struct ReportMissing: Equatable, Sendable {
    public var reservation: ReservationID
    /// The units that were not found.
    public var lines: [StockLine]

    public init(reservation: ReservationID, lines: [StockLine]) {
        self.reservation = reservation
        self.lines = lines
    }
}

extension ReportMissing: FactCommand {
    static var journalKind: JournalRow.Kind { .reportMissing }
    static var scope: CommandScope { .batchable }
    package var command: Command { .reportMissing(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { lines.locations }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: .notFound) }
    var physicalLines: [PhysicalLine] { lines.map { $0.moving(0) } }

    static func allows(_ move: Movement) -> Bool {
        move.onHand == 0 && move.incoming == 0 && move.unavailable >= 0
    }

    func validate(_ validation: inout Validation) { validation.check(some: lines) }

    static let numbered: [NumberedField<Self>] = [.init(1, \.lines, default: [])]

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: reservation) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(reservation: try cursor.identifier(bytes), lines: [])
    }
}

/// The rules for goods that staff can't find.
extension LedgerRules {
    static func reportMissing<State: LedgerRows>(
        _ command: ReportMissing,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        // A till's report says something about its shelf even if the order has changed or ended meanwhile.
        if !pending.isFact {
            switch try openLines(command.lines, of: command.reservation, &state, &changes) {
            case .refused(let refusal): return .refused(refusal)
            case .taken(let order, _):
                guard order.state == .confirmed else {
                    return .refused(.reservationNotConfirmed(order.id))
                }
            }
        }
        let lines: [MergedLine]
        switch try resolve(command.lines, to: .record, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        let previous = try current(command.reservation, &state, &changes)
        var changed = previous?.state == .confirmed ? previous : nil
        if var order = changed, let previous {
            for line in lines {
                guard let index = order.index(of: line.sku, at: line.location) else { continue }
                order.lines[index].waiting += min(line.quantity, order.lines[index].open)
            }
            if order != previous {
                try moveOn(&order, from: lines.map { $0.location }, &state, &pending)
                order.trimWait(at: state.header.logTime)
                if let refusal = try rebook(order, since: previous, &state, &pending) {
                    return .refused(refusal)
                }
            }
            changed = order == previous ? nil : order
        }
        for line in lines { try takeOffSale(line.key, &state, &pending) }
        guard let changed, let previous else { return .done }
        return try finish(changed, previous: previous, origin, &state, &changes)
    }

    /// Notes that these locations lack an order's waiting units, and moves a delivery's to others if it may.
    ///
    /// Free units are reserved at once. Allotted ones are requested from their store, which answers within moments if
    /// it is connected.
    static func moveOn<State: LedgerRows>(
        _ order: inout Reservation,
        from locations: [LocationID],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        order.note(.notFound)
        guard var routing = order.routing else { return }
        routing.notFoundAt = (routing.notFoundAt + locations).withoutRepeats
        let isRequest = routing.wait?.kind == .request
        if isRequest { routing.wait?.stores.removeAll { locations.contains($0) } }
        order.routing = routing
        guard order.recipient?.isDelivery == true, routing.wait == nil || isRequest,
            routing.automaticMoves < OrderRouting.automaticMovesMax
        else { return }
        let units = order.missingUnits
        let options = RouteOptions(recalls: false, waitsForStores: true)
        guard var found = try route(units, of: order, options, &state, &pending) else { return }
        var free: [LineName: Quantity] = [:]
        for line in found {
            let key = try levelKey(line.sku, line.location, &state)
            free[LineName(sku: line.sku, location: line.location)] =
                try supply(at: key, recalls: false, &state, &pending).stock
        }
        var stores = order.wait?.stores ?? []
        for part in units {
            for var moved in found.take(part.quantity, of: part.sku) {
                let target = LineName(sku: moved.sku, location: moved.location)
                let reserved = min(moved.quantity, free[target] ?? 0)
                free[target]? -= reserved
                if reserved < moved.quantity { stores.append(target.location) }
                moved.location = part.location
                order.move(moved, to: target.location, waiting: moved.quantity - reserved)
            }
        }
        order.note(.moved)
        order.routing?.automaticMoves += 1
        order.routing?.wait =
            stores.isEmpty ? nil : try newRequest(to: stores.withoutRepeats, &state)
    }

    /// Marks all units of a level that are promised to nobody as unavailable, including those of its store's allotment.
    private static func takeOffSale<State: LedgerRows>(
        _ key: LevelKey,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        let slot = try pending.slot(of: key, &state)
        let level = pending.level(slot)
        let units =
            level.available + (try state.agentAllotment(key)?.allotment.open(in: level) ?? 0)
        guard units > 0, pending.add(units, to: .unavailable, slot) else { return }
        try state.changeLevelOrders(key) { $0.missing += units }
    }

    /// Puts up to `limit` missing units back on sale, because they were counted or have turned up.
    static func restoreMissing<State: LedgerRows>(
        upTo limit: Quantity = .max,
        at key: LevelKey,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        let slot = try pending.slot(of: key, &state)
        guard limit > 0, pending.level(slot).unavailable > 0 else { return }
        let units = min(limit, try state.levelOrders(key).missing, pending.level(slot).unavailable)
        let done = pending.add(-units, to: .unavailable, slot)
        precondition(done, "a bucket that shrinks towards 0 can't overflow")
    }

    /// Stops counting units as missing; unavailable units that staff restore or write off are the missing ones first.
    static func forgetMissing<State: LedgerRows>(
        _ units: Quantity,
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) {
        try state.changeLevelOrders(key) { $0.missing -= min(units, $0.missing) }
    }
}
