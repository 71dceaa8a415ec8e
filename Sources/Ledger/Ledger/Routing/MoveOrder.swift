/// Moves units of an order to another location; the order keeps its number, its prices and its payment.
///
/// If a store with an agent has the units, the destination's are reserved at once, and the move waits for that store.
public struct MoveOrder: Equatable, Sendable {
    public var reservation: ReservationID
    public var destination: LocationID
    /// The units to move, at their present locations; an empty list means all that aren't reserved at the destination.
    public var lines: [StockLine]
    /// Whether the goods themselves have arrived at the destination, so that its own stock isn't needed.
    public var bringsGoods: Bool
    /// Whether the move doesn't wait for stores, at the risk that a till hands the goods over all the same.
    public var force: Bool
    /// Whether the customer asks, who may only move a request or an order at risk, by the rules for online sales.
    public var byCustomer: Bool

    public init(
        reservation: ReservationID,
        destination: LocationID,
        lines: [StockLine] = [],
        bringsGoods: Bool = false,
        force: Bool = false,
        byCustomer: Bool = false
    ) {
        self.reservation = reservation
        self.destination = destination
        self.lines = lines
        self.bringsGoods = bringsGoods
        self.force = force
        self.byCustomer = byCustomer
    }
}

extension MoveOrder: LedgerCommand {
    static var journalKind: JournalRow.Kind { .moveOrder }
    static var scope: CommandScope { .batchable }
    package var command: Command { .moveOrder(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(reason: force ? .forced : nil) }

    static func allows(_ move: Movement) -> Bool { move.isOfPromises }

    func validate(_ validation: inout Validation) {
        validation.check(any: lines)
        validation.require(
            !byCustomer || lines.isEmpty && !bringsGoods && !force,
            "by_customer",
            "must not be set with lines, bringsGoods or force, because a customer moves a whole order"
        )
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.lines, default: []), .init(2, flag: \.bringsGoods), .init(3, flag: \.force),
        .init(4, flag: \.byCustomer),
    ]

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(identifier: destination)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(
            reservation: try cursor.identifier(bytes),
            destination: try cursor.identifier(bytes)
        )
    }
}

extension LedgerRules {
    static func moveOrder<State: LedgerRows>(
        _ command: MoveOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let previous: Reservation
        let units: [StockLine]
        switch try outstandingUnits(command.lines, of: command.reservation, &state, &changes) {
        case .refused(let refusal): return .refused(refusal)
        case .taken(let order, let quantities):
            previous = order
            units = zip(order.lines, quantities).map { line, quantity in
                let isThere = line.location == command.destination
                if command.bringsGoods { return line.units(isThere ? 0 : min(quantity, line.open)) }
                return line.units(isThere ? min(quantity, line.waiting) : quantity)
            }.filter { $0.quantity > 0 }
        }
        if let refusal = try refusal(of: command, moving: units, of: previous, &state) {
            return .refused(refusal)
        }
        let stores =
            command.force
            ? [] : try storesToAsk(for: units, of: previous, withGoods: command.bringsGoods, &state)
        // An order has one wait, which only a move or a cancellation of the whole order may replace.
        let isPartial = !command.lines.isEmpty || command.bringsGoods
        if let wait = previous.wait, wait.kind == .cancellation || !stores.isEmpty && isPartial {
            return .refused(.orderWaiting(previous.id))
        }
        // Goods that have travelled must be booked first, unless this move takes their arrival back.
        if previous.wait?.bringsGoods == true, !command.bringsGoods, !units.isEmpty {
            return .refused(.orderWaiting(previous.id))
        }
        var order = previous
        var wait = OrderWait(
            kind: .move,
            stores: stores.map { $0.location },
            since: state.header.position
        )
        (wait.lines, wait.destination) = (units, command.destination)
        wait.bringsGoods = command.bringsGoods
        if stores.isEmpty {
            // A move of the whole order takes the place of one that still waits.
            if command.lines.isEmpty, order.wait?.kind == .move { order.routing?.wait = nil }
            if let refusal = try complete(move: wait, of: &order, &state, &pending) {
                return .refused(refusal)
            }
        } else {
            if !command.bringsGoods {
                wait.backing = units.items.map {
                    StockLine(sku: $0.sku, location: command.destination, quantity: $0.quantity)
                }
            }
            order.note(.waiting)
            order.routing?.wait = wait
        }
        order.trimWait(at: state.header.logTime)
        let check: StockCheck? = command.bringsGoods ? nil : command.byCustomer ? .online : .staff
        if let refusal = try rebook(order, since: previous, check: check, &state, &pending) {
            return .refused(refusal)
        }
        return try finish(order, previous: previous, origin, &state, &changes)
    }

    /// Checks everything about a move but the destination's stock.
    private static func refusal<State: LedgerRows>(
        of command: MoveOrder,
        moving units: [StockLine],
        of order: Reservation,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        guard order.state == .confirmed || order.state == .requested && !command.bringsGoods else {
            return .reservationNotConfirmed(order.id)
        }
        guard let key = try state.locationKey(command.destination),
            let destination = try state.location(key)
        else { return .locationNotFound(command.destination) }
        guard destination.state == .active else { return .locationClosed(command.destination) }
        if command.byCustomer, order.state == .confirmed, try !state.isAtRisk(order) {
            return .malformed("reservation_id", "is ready where it is; ask the shop to move it")
        }
        // Moving a whole order to where it is takes back a move that still waits.
        guard !units.isEmpty || command.lines.isEmpty && order.wait?.kind == .move else {
            return .malformed("destination", "already has these units; choose another location")
        }
        guard order.canMerge(units, at: command.destination) else {
            return .malformed(
                "destination",
                "would have one item at two agreed prices; choose another location, or move fewer lines"
            )
        }
        if order.isPickUp, order.routing?.pickUp == nil || command.byCustomer {
            var moved = order
            for part in units { moved.move(part, to: command.destination) }
            guard destination.kind == .store, moved.locations == [command.destination] else {
                return .malformed(
                    "destination",
                    "must be one store for the whole order, because the customer picks it up"
                )
            }
        }
        guard command.bringsGoods else { return nil }
        var absent: [Shortage] = []
        for part in units {
            let level = try state.level(levelKey(part.sku, part.location, &state))
            let there = level.onHand - level.unavailable
            guard there < part.quantity else { continue }
            absent.append(
                Shortage(
                    sku: part.sku,
                    location: part.location,
                    requested: part.quantity,
                    available: max(0, there)
                )
            )
        }
        return absent.isEmpty ? nil : .insufficientStock(absent)
    }

    /// Moves the order's lines, and with them the stock on hand if the goods have travelled.
    static func complete<State: LedgerRows>(
        move: OrderWait,
        of order: inout Reservation,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        guard let destination = move.destination, let key = try state.locationKey(destination)
        else { preconditionFailure("a move's destination must exist") }
        order.note(move.lines.isEmpty ? .unchanged : .moved)
        for part in move.lines {
            order.move(part, to: destination, withGoods: move.bringsGoods)
            guard move.bringsGoods else { continue }
            for (location, sign) in [(part.location, Quantity(-1)), (destination, 1)] {
                let slot = try pending.slot(of: levelKey(part.sku, location, &state), &state)
                guard pending.add(sign * part.quantity, to: .onHand, slot) else {
                    return .quantityOverflow(part.sku, location)
                }
            }
        }
        // Units that are only reserved again where they were don't change where the customer collects them.
        if move.lines.contains(where: { $0.location != destination }),
            order.locations == [destination],
            try state.location(key)?.kind == .store
        {
            order.routing?.pickUp = nil
            order.routing?.promisedBy = nil
        }
        return nil
    }
}
