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
        switch entry.kind {
        case .sale(let number):
            var lines = entry.lines
            if let number, let order = orders.only(named: number) {
                try handOver(&lines, of: order)
            }
            let sell = Sell(
                lines: stock(lines),
                document: entry.document,
                sale: AgentNames.sale(head, run)
            )
            try record(.sell(sell), lines)
        case .receipt:
            let receive = Receive(lines: stock(entry.lines), document: entry.document)
            try record(.receive(receive), entry.lines)
        case .adjustment(let reason):
            let adjust = Adjust(lines: stock(entry.lines), reason: reason, document: entry.document)
            try record(.adjust(adjust), entry.lines)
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
            try record(.count(Count(lines: lines, document: entry.document)), entry.lines)
            // A count can't be negative, but old systems' balances often are, and their later rows build on them.
            let negative = entry.lines.filter { $0.quantity < 0 }
            try book(SourceEntry(.adjustment(reason: .sourceAdjustment), lines: negative), [])
        }
    }

    /// Books the units that are open on an order as its fulfilment, and leaves the others in `lines`.
    private mutating func handOver(
        _ lines: inout [SourceEntry.Line],
        of order: Reservation
    ) throws(Rows.Failure) {
        guard let order = try tillView(of: order.id) else { return }
        let ordered = order.lines.filter { $0.location == head.location }
        var handed: [SourceEntry.Line] = []
        for (index, line) in lines.enumerated() {
            guard let open = ordered.first(where: { $0.sku == line.sku }) else { continue }
            let fits = line.quantity <= (try handOverMax(open, of: order))
            let units = fits ? line.quantity : open.open
            guard units > 0 else { continue }
            handed.append(SourceEntry.Line(sku: line.sku, quantity: units))
            lines[index].quantity -= units
        }
        lines.removeAll { $0.quantity == 0 }
        try record(.fulfill(Fulfill(reservation: order.id, lines: stock(handed))), handed)
    }

    private mutating func record(
        _ command: Command,
        _ lines: [SourceEntry.Line]
    ) throws(Rows.Failure) {
        guard !lines.isEmpty else { return }
        var plan = FactPlan(
            command: command,
            lines: lines.map { FactPlan.Line(sku: $0.sku, quantity: $0.quantity) }
        )
        let prices = lines.compactMap(\.price)
        if plan.isSale, prices.count == lines.count { plan.prices = prices }
        // The goods have left, so a sale whose total is beyond the ledger's limit is booked without prices.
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
    fileprivate func only(named name: Reference) -> Reservation? {
        let named = filter { $0.isNamed(name) }
        return named.count == 1 ? named.first : named.first { $0.id.text == name.text }
    }
}
