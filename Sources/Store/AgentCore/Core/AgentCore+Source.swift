package import Ledger

/// Makes facts of the rows of a store's existing database.
///
/// The goods have already moved, so nothing is refused and no allotment is used or gained.
extension AgentCore {
    /// Commits a batch, or returns the reason why none of it was kept.
    ///
    /// The caller passes a tick afterwards, which sends the facts.
    /// - Precondition: The entries' quantities and prices are within the ledger's limits.
    package mutating func book(_ batch: SourceBatch) throws(Rows.Failure) -> AgentUnavailability? {
        if let fullDisk { return .diskFull(fullDisk.directory) }
        if !batch.entries.isEmpty, let trouble { return trouble }
        let before = TurnStart(waiting: waiting, returns: returns, counts: counts)
        do throws(Rows.Failure) {
            // Listing needs a flush, which must not separate the facts from the reader's records.
            let orders = try batch.entries.contains { $0.order != nil } ? openOrders() : []
            for entry in batch.entries.flatMap({ $0.split(underFirstSKUs: renames) }) {
                try book(entry, orders)
            }
            for (name, text) in batch.records {
                staged.set(text.map(AgentRecord.name), AgentKey(.source, name))
            }
            try flush()
        } catch {
            guard let directory = staged.rows.fullDisk(behind: error) else { throw error }
            try handleFullDisk(at: directory, before, [])
            return .diskFull(directory)
        }
        if let time = batch.readThrough, time.microseconds > 0 { sourceReadThrough = time }
        return nil
    }

    private mutating func book(_ entry: SourceEntry, _ orders: [Reservation]) throws(Rows.Failure) {
        var entry = entry
        switch entry.kind {
        case .sale(let name):
            if let name { try handOver(&entry, as: name, orders) }
            let sell = Sell(
                lines: stock(entry.lines),
                document: entry.document,
                sale: AgentNames.sale(head, run)
            )
            try record(.sell(sell), entry)
        case .receipt:
            let receive = Receive(lines: stock(entry.lines), document: entry.document)
            try record(.receive(receive), entry)
        case .adjustment(let reason):
            if let name = entry.voidedOrder { try voidHandOver(&entry, as: name) }
            let adjust = Adjust(lines: stock(entry.lines), reason: reason, document: entry.document)
            try record(.adjust(adjust), entry)
        case .count:
            let lines = try entry.lines.map { line throws(Rows.Failure) in
                let limit = LedgerLimits.bucketMax
                return CountLine(
                    sku: line.sku,
                    location: head.location,
                    counted: max(0, line.quantity),
                    book: min(max(try ownOnHand(line.sku), -limit), limit)
                )
            }
            try record(.count(Count(lines: lines, document: entry.document)), entry)
            // A count can't be negative, but old systems' balances often are, and their later rows build on them.
            let negative = entry.lines.filter { $0.quantity < 0 }
            try book(SourceEntry(.adjustment(reason: .sourceAdjustment), lines: negative), [])
        }
    }

    /// Books the units that are open on the named order as its fulfilment, and leaves the others in the entry.
    private mutating func handOver(
        _ entry: inout SourceEntry,
        as name: Reference,
        _ orders: [Reservation]
    ) throws(Rows.Failure) {
        var listed: Reservation?
        if let id = orders.only(named: name)?.id { listed = try tillView(of: id) }
        var handed: [ReservationID: [SourceEntry.Line]] = [:]
        for (index, line) in entry.lines.enumerated() {
            let before = try earlierHandOver(of: line.sku, as: name)
            guard let id = listed?.id ?? before?.order else { continue }
            let units = try unitsToHandOver(line, for: id, listed)
            var sum = before.flatMap { $0.order == id ? $0 : nil } ?? SourceHandOver(order: id)
            sum.units += units
            sum.surplus += line.quantity - units
            note(sum, of: line.sku, as: name)
            guard units > 0 else { continue }
            handed[id, default: []].append(SourceEntry.Line(sku: line.sku, quantity: units))
            entry.lines[index].quantity -= units
        }
        entry.lines.removeAll { $0.quantity == 0 }
        for (id, lines) in handed.sorted(by: { $0.key < $1.key }) {
            try record(.fulfill(Fulfill(reservation: id, lines: stock(lines))), entry.with(lines))
        }
    }

    /// Returns the part of a sale's line that an order still awaits; `listed` is the order, if it is among the open ones.
    private mutating func unitsToHandOver(
        _ line: SourceEntry.Line,
        for id: ReservationID,
        _ listed: Reservation?
    ) throws(Rows.Failure) -> Quantity {
        if let order = listed {
            let open = order.lines.first { $0.sku == line.sku && $0.location == head.location }
            guard let open else { return 0 }
            let most = try handOverMax(open, of: order)
            return line.quantity <= most ? line.quantity : open.open
        }
        // The mirror may have dropped the order, and lack the void that has opened it again.
        let voided = max(0, -pending.moved(.reservation(id), line.sku))
        let allowance = try item(line.sku)?.allowance(for: voided) ?? 0
        return line.quantity <= voided + allowance ? line.quantity : voided
    }

    /// Gives the units that were handed over under a name back to their order, and leaves the others in the entry.
    private mutating func voidHandOver(
        _ entry: inout SourceEntry,
        as name: Reference
    ) throws(Rows.Failure) {
        var voided: [ReservationID: [SourceEntry.Line]] = [:]
        for (index, line) in entry.lines.enumerated() {
            guard var handed = try earlierHandOver(of: line.sku, as: name) else { continue }
            // An order that was rung up twice stays fulfilled when one of the two sales is voided.
            let surplus = min(line.quantity, handed.surplus)
            let units = min(line.quantity - surplus, handed.units)
            handed.surplus -= surplus
            handed.units -= units
            note(handed, of: line.sku, as: name)
            guard units > 0 else { continue }
            entry.lines[index].quantity -= units
            voided[handed.order, default: []].append(.init(sku: line.sku, quantity: units))
        }
        entry.lines.removeAll { $0.quantity == 0 }
        for (id, lines) in voided.sorted(by: { $0.key < $1.key }) {
            let goods = ReturnGoods(
                origin: .reservation(id),
                lines: lines.map {
                    ReturnLine(sku: $0.sku, soldAt: head.location, quantity: $0.quantity)
                },
                document: entry.document,
                voids: true
            )
            try record(.returnGoods(goods), entry.with(lines))
        }
    }

    private mutating func earlierHandOver(
        of sku: SKU,
        as name: Reference
    ) throws(Rows.Failure) -> SourceHandOver? {
        let key = SourceHandOver.recordName(of: sku, as: name)
        return try sourceRecords(named: [key])[key].flatMap(SourceHandOver.init(record:))
    }

    private mutating func note(_ handed: SourceHandOver, of sku: SKU, as name: Reference) {
        let key = AgentKey(.source, SourceHandOver.recordName(of: sku, as: name))
        staged.set(.name(handed.record(at: clock.wall)), key)
    }

    private mutating func record(_ command: Command, _ entry: SourceEntry) throws(Rows.Failure) {
        let lines = entry.lines
        guard !lines.isEmpty else { return }
        var plan = FactPlan(
            command: command,
            lines: lines.map { FactPlan.Line(sku: $0.sku, quantity: $0.quantity) }
        )
        plan.time = entry.time
        let prices = lines.compactMap(\.price)
        if prices.count == lines.count { plan.prices = prices }
        // The goods have moved, so a line whose total is beyond the ledger's limit is booked without prices.
        if needsMeasuredFlag(plan), totals(of: plan).contains(where: { $0 > LedgerLimits.priceMax })
        {
            plan.prices = []
        }
        let sequence = head.sequence
        try recordFact(plan, for: nil)
        precondition(head.sequence > sequence, "a source's entry must make a valid fact")
    }

    private func stock(_ lines: [SourceEntry.Line]) -> [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: head.location, quantity: $0.quantity) }
    }

    /// Sets what the ledger is told about the source; the caller passes a tick afterwards.
    package mutating func report(_ health: SourceHealth) {
        guard health != sourceHealth.current else { return }
        sourceHealth.current = health
        link.reportSoon()
    }

    // MARK: Known-through

    /// Whether the source hasn't been read to its end since the last report.
    ///
    /// The agent then sends no heartbeat, so a store whose database can't be read is shown as offline.
    var awaitsSource: Bool { settings.readsSource && sourceReadThrough == nil }

    /// Returns the ledger time up to which the chain is complete, for a submission that ends with the last fact.
    mutating func takeCompleteThrough() -> LogTime? {
        guard !settings.readsSource else { return sourceReadThrough.take() }
        // This ledger time was received before now, and no further facts exist, so the chain is complete up to it.
        return head.lastSeenTime.microseconds > 0 ? head.lastSeenTime : nil
    }

    // MARK: Queries

    /// Returns those of the reader's records that exist.
    package mutating func sourceRecords(
        named names: [String]
    ) throws(Rows.Failure) -> [String: String] {
        var found: [String: String] = [:]
        for name in names {
            if case .name(let text)? = try staged.record(AgentKey(.source, name)) {
                found[name] = text
            }
        }
        return found
    }

    /// Returns a page of the reader's records, in name order after `name`.
    package mutating func sourceRecords(
        after name: String,
        limit: Int
    ) throws(Rows.Failure) -> [(name: String, text: String)] {
        try staged.rows.records(.source, after: name, limit: limit).compactMap {
            if case .name(let text) = $0.record { ($0.name, text) } else { nil }
        }
    }

    /// Returns a page of the mirror's items with their stock and prices, in SKU order after `name`.
    package mutating func stock(
        after name: String?,
        limit: Int
    ) throws(Rows.Failure) -> [AgentStock] {
        var page: [AgentStock] = []
        for entry in try staged.rows.records(.item, after: rowName(name), limit: limit) {
            if case .item(let item) = entry.record { page.append(try stock(of: item)) }
        }
        return page
    }

    /// Returns the confirmed orders that have goods at this store, including hand-overs that the mirror lacks.
    package mutating func openOrders() throws(Rows.Failure) -> [Reservation] {
        try pickUps(limit: .max).filter { $0.state == .confirmed }
    }
}

extension SourceEntry {
    /// The web order that a sale names.
    package var order: Reference? {
        if case .sale(let order) = kind { order } else { nil }
    }
}

extension Reservation {
    /// Whether `name` is the order's number or the reservation's id.
    package func isNamed(_ name: Reference) -> Bool {
        orderReference == name || id.text == name.text
    }
}

extension [Reservation] {
    /// Returns the order with this id, or else the order with this number unless several have it.
    package func only(named name: Reference) -> Reservation? {
        let named = filter { $0.isNamed(name) }
        if named.count == 1 { return named[0] }
        return named.first(where: { $0.id.text == name.text })
    }
}
