/// Takes units of a delivery out of stock again, at the cost with which they came.
///
/// The effect is `on_hand −= ok + rejected` and `unavailable −= rejected`. It lowers purchases, and is no shrinkage.
public struct ReverseDelivery: Equatable, Sendable {
    /// The purchase order against which the goods were received.
    public var order: PurchaseOrderID?
    /// The sequence number of the journal row of a delivery without an order, or 0.
    public var entry: UInt64
    public var location: LocationID
    /// One line for each item, whose `rejected` units leave the unavailable stock; an empty list means all units.
    public var lines: [DeliveryLine]
    /// Whether the goods went back to the supplier, rather than never having arrived.
    ///
    /// A return may name no delivery, and then leaves at the average cost.
    public var isReturn: Bool
    /// A reference to a related document, which replaces that of the delivery; an order's number is never replaced.
    public var document: Reference?

    public init(
        order: PurchaseOrderID? = nil,
        entry: UInt64 = 0,
        location: LocationID,
        lines: [DeliveryLine] = [],
        isReturn: Bool = false,
        document: Reference? = nil
    ) {
        self.order = order
        self.entry = entry
        self.location = location
        self.lines = lines
        self.isReturn = isReturn
        self.document = document
    }
}

extension ReverseDelivery: LedgerCommand {
    static var journalKind: JournalRow.Kind { .reverseDelivery }
    static var scope: CommandScope { .batchable }
    package var command: Command { .reverseDelivery(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    /// A return that names no delivery could remove any stock without shrinkage, so it needs a manager.
    var reach: Set<CommandReach>? { order == nil && entry == 0 ? nil : [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote {
        JournalNote(
            reason: (isReturn ? Reference.supplierReturn : .reversal).naming(entry),
            document: order.map(Reference.init(to:)) ?? document
        )
    }

    static func allows(_ move: Movement) -> Bool {
        move.promised == 0 && move.onHand < 0 && move.incoming >= 0
            && (move.onHand...0).contains(move.unavailable)
    }

    func validate(_ validation: inout Validation) {
        validation.check(delivery: lines)
        guard isReturn, order == nil, entry == 0 else {
            return validation.check(order: order, entry: entry)
        }
        validation.require(!lines.isEmpty, "lines", "must not be empty unless a delivery is named")
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.order), .init(2, \.entry, default: 0), .init(3, \.lines, default: []),
        .init(4, flag: \.isReturn), .init(5, \.document),
    ]

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: location) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(location: try cursor.identifier(bytes))
    }
}

extension LedgerRules {
    static func reverseDelivery<State: LedgerRows>(
        _ command: ReverseDelivery,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if let id = command.order {
            return try reverse(command, order: id, origin, &state, &pending, &changes)
        }
        var lines = command.lines
        var delivery: JournalRow?
        if command.entry > 0 {
            delivery = try state.delivery(command.entry, at: command.location)
            guard let delivery, delivery.kind == .receive else {
                return .refused(.deliveryNotFound(command.entry))
            }
            if let refusal = try adoption(of: delivery, for: command, &state) {
                return .refused(refusal)
            }
            if lines.isEmpty {
                guard let rest = try rest(of: delivery, at: command.location, &state) else {
                    return .refused(.deliveryNotFound(command.entry))
                }
                lines = rest
            }
            pending.document = command.document ?? delivery.document
        }
        let levels: [MergedLine]
        switch try takeOut(lines, command, &state, &pending) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): levels = merged
        }
        if let delivery {
            var rests: [DeliveredUnits] = []
            for level in levels {
                guard var rest = try state.delivered(by: delivery, to: level.key) else {
                    return .refused(.deliveryNotFound(command.entry))
                }
                guard level.quantity <= rest.units else {
                    let measure = state.measure(of: level.sku)
                    return .refused(.exceedsDelivered(level.sku, allowed: rest.units, measure))
                }
                let before = rest.cost
                _ = rest.cost.take(level.quantity, of: rest.units)
                rest.units -= level.quantity
                pending.correct(.entry(command.entry), at: level.key, from: before, to: rest.cost)
                rests.append(rest)
            }
            for (level, rest) in zip(levels, rests) {
                state.setDelivered(rest, by: command.entry, to: level.key)
            }
        }
        return .levels(
            try levels.map { line throws(State.Failure) in
                line.view(pending.level(try pending.slot(of: line.key, &state)))
            }
        )
    }

    private static func reverse<State: LedgerRows>(
        _ command: ReverseDelivery,
        order id: PurchaseOrderID,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let before = try state.purchaseOrder(id), before.location == command.location else {
            return .refused(.purchaseOrderNotFound(id))
        }
        let lines = command.lines.isEmpty ? before.lines.compactMap(\.keptUnits) : command.lines
        guard !lines.isEmpty else {
            return .refused(.malformed("order", "has no goods that arrived and are still booked"))
        }
        var order = before
        for (line, index) in zip(lines, order.lineIndices(of: lines.map(\.sku))) {
            guard try state.itemKey(line.sku) != nil else {
                return .refused(.itemNotFound(line.sku))
            }
            if let allowed = order.lines[index].takeOut(line, isReturn: command.isReturn) {
                let measure = state.measure(of: line.sku)
                return .refused(.exceedsDelivered(line.sku, allowed: allowed, measure))
            }
        }
        // Units that never came are expected again, unless somebody has said that no more will come.
        if !before.isOpen, before.lines.contains(where: { $0.cancelled > 0 }) { order.end() }
        var costs = try state.costs(of: before)
        if costs.isUnordered { order.cancelUnannounced(beyond: before, &costs) }
        if case .refused(let refusal) = try takeOut(lines, command, &state, &pending) {
            return .refused(refusal)
        }
        return try save(order, replacing: before, costs: costs, origin, &state, &pending, &changes)
    }

    /// Removes the lines' units from stock, and returns their levels.
    ///
    /// Only a return needs units that are promised to nobody. Units that never came must go even if they were promised,
    /// which opens a conflict.
    private static func takeOut<State: LedgerRows>(
        _ lines: [DeliveryLine],
        _ command: ReverseDelivery,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        let named = lines.map {
            StockLine(sku: $0.sku, location: command.location, quantity: $0.ok + $0.rejected)
        }
        guard !named.isEmpty else {
            return .refused(.malformed("entry", "names a delivery that is already reversed"))
        }
        let resolution = try resolve(named, to: .correct, &state)
        guard case .merged(let levels) = resolution else { return resolution }
        guard levels.count == lines.count else {
            return .refused(.malformed("lines", "must not name an item twice"))
        }
        var (shortages, excesses): ([Shortage], [Shortage]) = ([], [])
        for (line, merged) in zip(lines, levels) {
            let slot = try pending.slot(of: merged.key, &state)
            let level = pending.level(slot)
            let free = command.isReturn ? level.available : level.onHand - level.unavailable
            if line.ok > max(0, free) || merged.quantity > level.onHand {
                shortages.append(merged.shortage(merged.quantity, of: free))
            } else if line.rejected > level.unavailable {
                excesses.append(merged.shortage(line.rejected, of: level.unavailable))
            } else if !pending.add(onHand: -merged.quantity, damaged: -line.rejected, slot) {
                return .refused(.quantityOverflow(line.sku, command.location))
            }
        }
        guard excesses.isEmpty else { return .refused(.exceedsUnavailable(excesses)) }
        return shortages.isEmpty ? resolution : .refused(.insufficientStock(shortages))
    }

    /// Returns the refusal for the first of the command's items that an invoice's order has taken over.
    private static func adoption<State: LedgerRows>(
        of delivery: JournalRow,
        for command: ReverseDelivery,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let place = try state.locationKey(command.location)
        let named = Set(command.lines.map(\.sku))
        for move in delivery.movements where move.key.location == place {
            guard let item = try state.item(move.key.item),
                named.isEmpty || named.contains(item.firstSKU),
                let refusal = try state.delivered(by: delivery, to: move.key)?.adoption(
                    of: item.sku
                )
            else { continue }
            return refusal
        }
        return nil
    }

    /// Returns the units of a delivery at a location that have not been reversed, or nil if an item's unit has changed.
    private static func rest<State: LedgerRows>(
        of delivery: JournalRow,
        at location: LocationID,
        _ state: inout State
    ) throws(State.Failure) -> [DeliveryLine]? {
        let place = try state.locationKey(location)
        var lines: [DeliveryLine] = []
        for move in delivery.movements where move.key.location == place {
            guard let units = try state.delivered(by: delivery, to: move.key)?.units else {
                return nil
            }
            guard units > 0, let item = try state.item(move.key.item) else { continue }
            lines.append(DeliveryLine(sku: item.firstSKU, ok: units))
        }
        return lines
    }
}

extension PurchaseOrderLine {
    /// All units that have arrived and were not returned, or nil if there are none.
    fileprivate var keptUnits: DeliveryLine? {
        let damaged = max(0, rejected - returned)
        return kept > 0 ? DeliveryLine(sku: sku, ok: kept - damaged, rejected: damaged) : nil
    }

    /// Books units as returned or as never received, or else returns the most that could be.
    fileprivate mutating func takeOut(_ line: DeliveryLine, isReturn: Bool) -> Quantity? {
        let units = line.ok + line.rejected
        guard units <= kept else { return kept }
        if isReturn {
            returned += units
            return nil
        }
        guard line.ok <= received else { return received }
        guard line.rejected <= rejected else { return rejected }
        received -= line.ok
        rejected -= line.rejected
        surplus -= min(units, max(0, surplus - max(0, invoiced - ordered)))
        return nil
    }
}
