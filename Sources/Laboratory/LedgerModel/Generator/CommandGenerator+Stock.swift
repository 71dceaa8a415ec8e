import Ledger

/// Generates deliveries, counts, costs and transfers.
extension CommandGenerator {
    mutating func delivery(of lines: [StockLine]) -> Receive {
        var delivery = Receive(lines: lines, really: rarely(3))
        guard rarely(2), !lines.isEmpty else { return delivery }
        delivery.costs = lines.indices.map { $0 > 0 && rarely(4) ? nil : cost() }
        return delivery
    }

    /// Turns some of the lines' quantities into negative ones.
    mutating func signed(_ lines: [StockLine]) -> [StockLine] {
        lines.map { line in
            var line = line
            if rarely(2) { line.quantity = 0 &- line.quantity }
            return line
        }
    }

    /// Returns a line of a level that has unavailable units, or any lines.
    mutating func damagedLines() -> [StockLine] {
        let damaged = ledger.booked.filter { $0.value.unavailable > 0 }.keys.sorted()
        guard !damaged.isEmpty, !rarely(4) else { return lines() }
        let pair = chance.pick(damaged)
        let units = part(of: ledger.unavailable(pair))
        return [StockLine(sku: pair.sku, location: pair.location, quantity: units)]
    }

    /// Counts the lines' levels, usually against the ledger's own numbers.
    mutating func count(of lines: [StockLine], checksVersions: Bool) -> Count {
        let counted = lines.map { line in
            let level = ledger.booked[line.pair] ?? StockLevel()
            let book = level.onHand + (rarely(4) ? chance.pick([-2, 1]) : 0)
            return CountLine(
                sku: line.sku,
                location: line.location,
                counted: rarely(3) ? line.quantity : max(0, book + chance.pick([-1, 0, 1])),
                book: book,
                bookVersion: checksVersions ? version(level.version) : nil
            )
        }
        guard checksVersions, rarely(30), var line = counted.first else {
            var count = Count(lines: counted, really: rarely(3))
            if rarely(5) { count.keepsUnavailable = [sku()] }
            return count
        }
        (line.counted, line.book) = (LedgerLimits.bucketMax, -LedgerLimits.bucketMax)
        return Count(lines: [line], really: true)
    }

    mutating func stockPolicy() -> SetStockPolicy {
        let pair = NaiveLedger.Pair(sku(), place())
        return SetStockPolicy(
            sku: pair.sku,
            location: pair.location,
            safetyStock: chance.pick([nil, 0, 0, 1, 3]),
            backorderLimit: chance.pick([nil, 0, 0, 2, 4]),
            expectedVersion: version(ledger.booked[pair]?.version)
        )
    }

    mutating func openingCost() -> SetOpeningCost {
        SetOpeningCost(
            lines: lines().map {
                .init(sku: $0.sku, location: $0.location, cost: cost(), per: $0.quantity)
            },
            revalues: rarely(3)
        )
    }

    // MARK: - Transfers

    mutating func newTransfer() -> CreateTransfer {
        let from = place()
        return CreateTransfer(
            transfer: rarely(15) ? transfer() : name("transfer"),
            from: from,
            to: recent(places.filter { $0 != from }, or: [place()]),
            lines: items(),
            document: sometimes(2) { $0.name("note") }
        )
    }

    mutating func transfer(where isWanted: (Transfer) -> Bool = \.isOpen) -> TransferID {
        recent(
            ledger.transfers.values.filter(isWanted).map(\.id),
            or: ledger.transfers.keys.suffix(8) + [TransferID(unchecked: "never")]
        )
    }

    mutating func shipment() -> ShipTransfer {
        let id = transfer { $0.isOpen && $0.lines.contains { $0.unshipped > 0 } }
        return ShipTransfer(transfer: id, lines: rarely(3) ? [] : parts(of: id, \.unshipped))
    }

    mutating func arrival() -> ReceiveTransfer {
        let id = transfer { $0.state == .inTransit }
        return ReceiveTransfer(transfer: id, lines: rarely(3) ? [] : arrivals(of: id))
    }

    mutating func arrivals(of id: TransferID) -> [ArrivalLine] {
        parts(of: id, \.inTransit).map { line in
            var arrival = ArrivalLine(sku: line.sku, ok: line.quantity)
            if arrival.ok > 0, rarely(4) { (arrival.ok, arrival.rejected) = (arrival.ok - 1, 1) }
            if arrival.ok > 0, rarely(4) { (arrival.ok, arrival.lost) = (arrival.ok - 1, 1) }
            return arrival
        }
    }

    mutating func parts(of id: TransferID, _ units: (TransferLine) -> Quantity) -> [ItemLine] {
        guard let lines = ledger.transfers[id]?.lines, !rarely(10) else { return items() }
        return lines.filter { units($0) > 0 }.map {
            ItemLine(sku: $0.sku, quantity: part(of: units($0)))
        }
    }
}
