import Ledger

/// The model's rules for transfers.
extension NaiveLedger {
    mutating func create(_ plan: CreateTransfer) throws(Refused) -> Outcome {
        try require(transfers[plan.transfer] == nil, else: .transferExists(plan.transfer))
        try require(plan.lines.at(plan.from).map(\.pair), to: .take)
        try require(plan.lines.at(plan.to).map(\.pair), to: .add)
        let lines = sums(plan.lines.at(plan.from)).map {
            TransferLine(sku: $0.pair.sku, requested: $0.units)
        }
        return change(
            Transfer(
                id: plan.transfer,
                from: plan.from,
                to: plan.to,
                lines: lines,
                state: .draft,
                document: plan.document,
                version: 0
            )
        )
    }

    mutating func ship(_ shipment: ShipTransfer) throws(Refused) -> Outcome {
        var transfer = try openTransfer(shipment.transfer, end: \.from)
        let left = transfer.units(at: transfer.from) { $0.requested - $0.shipped }
        let lines = shipment.lines.isEmpty ? left : shipment.lines.at(transfer.from)
        let sums = sums(lines, inOrderOf: transfer.lines.map { Pair($0.sku, transfer.from) })
        try require(!sums.isEmpty, else: .exceedsRequested([]))
        try require(sums, atMost: left.quantity, else: Refusal.exceedsRequested)
        try require(sums.map(\.pair), to: .take)
        try require(sums.map { Pair($0.pair.sku, transfer.to) }, to: .add)
        try requireStock(sums, allowingBackorders: false)
        for (pair, units) in sums {
            let lot = remove(units, at: pair, as: .transfer)
            valuation.inTransit[transfer.shipment(of: pair.sku), default: CostedUnits()].put(lot)
            valuation.flows[.transfer, default: 0] += lot.amount
            valuation.traces[pair.sku]?.move(
                lot.units,
                of: lot.units,
                from: .carried,
                to: transfer.place
            )
            transfer[pair.sku].shipped += units
        }
        transfer.state = .inTransit
        return change(transfer)
    }

    mutating func receive(_ arrival: ReceiveTransfer) throws(Refused) -> Outcome {
        var transfer = try openTransfer(arrival.transfer, end: \.to)
        let coming = transfer.units(at: transfer.to) { $0.inTransit }
        let lines =
            arrival.lines.isEmpty
            ? coming.map { ArrivalLine(sku: $0.sku, ok: $0.quantity) } : arrival.lines
        let named = lines.map { ItemLine(sku: $0.sku, quantity: $0.ok + $0.rejected + $0.lost) }
        let sums = sums(
            named.at(transfer.to),
            inOrderOf: transfer.lines.map { Pair($0.sku, transfer.to) }
        )
        try require(!sums.isEmpty, else: .exceedsInTransit([]))
        try require(sums, atMost: coming.quantity, else: Refusal.exceedsInTransit)
        for (pair, units) in sums {
            let parts = lines.filter { $0.sku == pair.sku }
            let rejected = parts.reduce(0) { $0 + $1.rejected }
            let lost = parts.reduce(0) { $0 + $1.lost }
            var lot = unload(units, of: pair.sku, from: transfer)
            let loss = lot.take(lost - (units - lot.units))
            valuation.traces[pair.sku]?.move(
                loss.units,
                of: loss.units + lot.units,
                from: .carried,
                to: .lost(transfer.to)
            )
            add(units - lost, at: pair, costed: lot, as: .transfer)
            addUnavailable(rejected, at: pair)
            valuation.flows[.transfer, default: 0] += loss.amount
            valuation.flows[.lossInTransit, default: 0] -= loss.amount
            transfer[pair.sku].received += units - rejected - lost
            transfer[pair.sku].rejected += rejected
            transfer[pair.sku].lost += lost
        }
        if transfer.lines.allSatisfy({ $0.received + $0.rejected + $0.lost == $0.requested }) {
            transfer.state = .closed
        }
        return change(transfer)
    }

    mutating func cancel(_ cancellation: CancelTransfer) throws(Refused) -> Outcome {
        var transfer = try openTransfer(cancellation.transfer, end: \.from)
        let back = transfer.units(at: transfer.from) { $0.inTransit }
        try require(back.map(\.pair), to: .take)
        for line in back {
            let lot = unload(line.quantity, of: line.sku, from: transfer)
            add(line.quantity, at: line.pair, costed: lot, as: .transfer)
            transfer[line.sku].shipped -= line.quantity
        }
        transfer.state = transfer.lines.contains { $0.shipped > 0 } ? .closed : .cancelled
        return change(transfer)
    }

    /// Takes units out of transit, uncosted ones first, and returns those that had a cost.
    private mutating func unload(
        _ units: Quantity,
        of sku: SKU,
        from transfer: Transfer
    ) -> CostedUnits {
        var load = valuation.inTransit[transfer.shipment(of: sku)] ?? CostedUnits()
        let lot = load.take(units - (transfer[sku].inTransit - load.units))
        valuation.traces[sku]?.move(
            lot.units,
            of: lot.units + load.units,
            from: transfer.place,
            to: .carried
        )
        valuation.inTransit[transfer.shipment(of: sku)] = load
        valuation.flows[.transfer, default: 0] -= lot.amount
        return lot
    }

    /// Finds an open transfer; a store's fact finds only one that has the store at this `end`.
    private func openTransfer(
        _ id: TransferID,
        end: (Transfer) -> LocationID
    ) throws(Refused) -> Transfer {
        let transfer = try require(transfers[id], else: .transferNotFound(id))
        let isOwn = booking.map { $0.mark.location == end(transfer) } ?? true
        try require(isOwn, else: .transferNotFound(id))
        try require(transfer.isOpen, else: .transferClosed(id, transfer.state))
        return transfer
    }

    private mutating func change(_ transfer: Transfer) -> Outcome {
        var transfer = transfer
        transfer.version += 1
        transfers[transfer.id] = transfer
        lastChanges[.transfer(transfer.id)] = time
        return .transfer(transfer)
    }
}

extension Transfer {
    /// The line of an item that the transfer has.
    fileprivate subscript(sku: SKU) -> TransferLine {
        get { lines[lines.prefix { $0.sku != sku }.count] }
        set { lines[lines.prefix { $0.sku != sku }.count] = newValue }
    }

    fileprivate var place: DeliveryTraces.Place { .inTransit(id, to: to) }

    fileprivate func shipment(of sku: SKU) -> Valuation.Shipment {
        Valuation.Shipment(transfer: id, destination: .init(sku, to))
    }

    /// Returns a line for each item of which `count` finds any units.
    func units(at location: LocationID, _ count: (TransferLine) -> Quantity) -> [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: location, quantity: count($0)) }
            .filter { $0.quantity > 0 }
    }
}

extension [StockLine] {
    func quantity(at pair: NaiveLedger.Pair) -> Quantity {
        reduce(0) { $0 + ($1.pair == pair ? $1.quantity : 0) }
    }
}
