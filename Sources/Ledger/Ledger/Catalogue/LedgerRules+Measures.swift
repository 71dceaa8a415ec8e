/// The rules for items that are sold by weight, length, area or volume.
extension LedgerRules {
    /// Returns the refusal for an edit that would leave an item with an impossible or a changed measure.
    static func checkMeasure<State: LedgerRows>(
        of item: Item,
        replacing current: Item?,
        key: ItemKey?,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        if let key, let current, item.measure != current.measure {
            if try state.hasLevels(item: key) { return .unitFixed(item.sku) }
            if origin.featureVersion >= .fourthRelease,
                try hasQuantities(item.firstSKU, key, &state)
            {
                return .unitFixed(item.sku)
            }
        }
        guard item.unit.isEmpty, item.decimals != 0 else { return nil }
        let text = "must be 0 for an item that is sold by the piece"
        return .malformed(FieldViolation(field: "decimals", description: text))
    }

    /// Whether anything but a stock level counts the item in its present unit, and would be misread in another.
    ///
    /// A disconnected store counts too, because its unsent facts have the old unit and don't say so.
    private static func hasQuantities<State: LedgerRows>(
        _ sku: SKU,
        _ item: ItemKey,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        for number in stride(from: 1, through: state.header.lastLocationKey, by: 1) {
            let level = LevelKey(location: LocationKey(number), item: item)
            if try state.levelValue(level) != nil { return true }
            if try state.reorderPoint(level) != nil { return true }
            if try isOffline(level.location, &state) { return true }
        }
        for supplier in try 1..<state.nextNumber(of: .supplier) {
            guard try state.supplierItems(supplier, item).isEmpty else { return true }
        }
        return try isInOpenDocument(sku, &state)
    }

    /// Whether a store that isn't closed has an agent that can't be reached.
    static func isOffline<State: LedgerRows>(
        _ location: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        guard try agent(location, &state)?.link.isConnected == false else { return false }
        return try state.locationState(location) != .closed
    }

    /// Whether an open transfer or purchase order has a line with an item's first SKU.
    static func isInOpenDocument<State: LedgerRows>(
        _ sku: SKU,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        let documents = try state.openDocuments()
        for id in documents.transfers.sorted() {
            guard let transfer = try state.transfer(id), transfer.isOpen else { continue }
            if transfer.lines.contains(where: { $0.sku == sku }) { return true }
        }
        for number in documents.purchaseOrders.sorted() {
            guard let order = try state.purchaseOrder(PurchaseOrderID(number: number)), order.isOpen
            else { continue }
            if order.lines.contains(where: { $0.sku == sku }) { return true }
        }
        return false
    }

    /// Returns a measured item that a command would move or change, for an old entry or a fact without the flag.
    ///
    /// A command that only gives units back, or that release 0.2.0 didn't have, is exempt.
    static func measuredItem<State: LedgerRows>(
        in command: Command,
        _ state: inout State
    ) throws(State.Failure) -> SKU? {
        guard state.hasMeasuredItems else { return nil }
        let skus: [SKU] =
            switch command {
            case .reserve(let hold): hold.lines.map(\.sku) + hold.unplaced.map(\.sku)
            case .bookPaidOrder(let order): order.lines.map(\.sku)
            case .confirm(let order): try openItems(of: order.reservation, &state)
            case .fulfill(let handOver) where handOver.lines.isEmpty:
                try openItems(of: handOver.reservation, &state)
            case .release(let release): release.lines.map(\.sku)
            case .moveOrder(let move): move.lines.map(\.sku)
            case .createTransfer(let transfer): transfer.lines.map(\.sku)
            case .shipTransfer(let shipment) where shipment.lines.isEmpty:
                try state.transfer(shipment.transfer)?.lines.map(\.sku) ?? []
            case .receiveTransfer(let arrival) where arrival.lines.isEmpty:
                try state.transfer(arrival.transfer)?.lines.map(\.sku) ?? []
            case .upsertItem(let edit):
                edit.values.unit.isEmpty && !edit.fields.contains(.unit) ? [edit.sku] : []
            case .setOffer(let offer): [offer.sku]
            case .setStockPolicy(let policy): [policy.sku]
            case .grantAllotment(let grant): grant.lines.map(\.sku)
            case .returnAllotment: []
            default: command.physicalLines.map(\.sku)
            }
        return skus.first { state.measure(of: $0).isMeasured }
    }

    private static func openItems<State: LedgerRows>(
        of id: ReservationID,
        _ state: inout State
    ) throws(State.Failure) -> [SKU] {
        try state.reservation(id)?.lines.filter { $0.outstanding > 0 }.map(\.sku) ?? []
    }

    /// Returns the most by which a hand-over may differ from each line's open quantity.
    ///
    /// It is nil for a line that must match exactly, because it counts pieces or is already closed.
    static func allowances<State: LedgerRows>(
        of order: Reservation,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> [Quantity?] {
        var allowances: [Quantity?] = []
        for line in order.lines {
            let isWeighed = line.open > 0 && state.measure(of: line.sku).isMeasured
            let item = isWeighed ? try state.item(levelKey(line, &state).item) : nil
            let allowance = item?.allowance(for: line.requested - line.released)
            // Older releases have no default tolerance.
            let isExact = origin.featureVersion < .fourthRelease && item?.tolerance == 0
            allowances.append(isExact ? 0 : allowance)
        }
        return allowances
    }

    /// Enlarges the lines of which more is handed over than is open, and reserves the difference.
    static func grow<State: LedgerRows>(
        _ order: inout Reservation,
        toCover quantities: [Quantity],
        within allowances: [Quantity?],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        var extras: [MergedLine] = []
        for (index, line) in order.lines.enumerated() where quantities[index] > line.open {
            let extra = quantities[index] - line.open
            if extra > allowances[index] ?? 0 { pending.mismatch = .exceedsOpenQuantity }
            order.lines[index].requested += extra
            let key = try levelKey(line, &state)
            extras.append(
                MergedLine(sku: line.sku, location: line.location, key: key, quantity: extra)
            )
        }
        return pending.isFact
            ? try add(extras, for: order.owner, &state, &pending)
            : try take(extras, for: order.owner, &state, &pending)
    }
}
