import Ledger

/// The store's stock as the agent sees it: the mirror plus the agent's pending facts.
extension AgentCore {
    mutating func shop() throws(Rows.Failure) -> Location? {
        guard case .location(let location)? = try staged.record(.location) else { return nil }
        return location
    }

    mutating func item(_ sku: SKU) throws(Rows.Failure) -> Item? {
        guard case .item(let item)? = try staged.record(AgentKey(.item, sku.text)) else {
            return nil
        }
        return item
    }

    mutating func level(_ sku: SKU) throws(Rows.Failure) -> StockLevel {
        guard case .level(let level)? = try staged.record(AgentKey(.level, sku.text)) else {
            return StockLevel()
        }
        return level
    }

    mutating func offer(_ sku: SKU) throws(Rows.Failure) -> Offer? {
        guard case .offer(let offer)? = try staged.record(AgentKey(.offer, sku.text)) else {
            return nil
        }
        return offer
    }

    mutating func reservation(_ id: ReservationID) throws(Rows.Failure) -> Reservation? {
        guard
            case .reservation(let found)? = try staged.record(AgentKey(.reservation, id.text))
        else { return nil }
        return found
    }

    mutating func transfer(_ id: TransferID) throws(Rows.Failure) -> Transfer? {
        guard case .transfer(let found)? = try staged.record(AgentKey(.transfer, id.text)) else {
            return nil
        }
        return found
    }

    /// Returns the units on hand at the store, including the effect of pending facts.
    mutating func ownOnHand(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try level(sku).onHand + pending.onHand(sku)
    }

    mutating func ownUnavailable(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try level(sku).unavailable + pending.unavailable(sku)
    }

    /// Returns the counters of an item's allotment in the current epoch.
    mutating func allotment(_ sku: SKU) throws(Rows.Failure) -> Allotment {
        allotment(in: try staged.record(AgentKey(.allotment, sku.text)))
    }

    private func allotment(in record: AgentRecord?) -> Allotment {
        guard case .allotment(let allotment)? = record, allotment.epoch == head.epoch else {
            return Allotment(epoch: head.epoch)
        }
        return allotment
    }

    mutating func set(_ allotment: Allotment, _ sku: SKU) {
        staged.set(.allotment(allotment), AgentKey(.allotment, sku.text))
    }

    /// Returns the units that are reserved for customers and not yet collected.
    mutating func ownReserved(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        max(0, try level(sku).reserved - pending.unreserved(sku))
    }

    /// Returns the units that are on hand, fit for sale and not reserved, including the effect of pending facts.
    mutating func ownFree(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try ownOnHand(sku) - ownUnavailable(sku) - ownReserved(sku)
    }

    /// Returns the units that the ledger will have available once it has all facts; below zero, the allotment is too large.
    mutating func ownAvailable(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try level(sku).available + pending.onHand(sku) - pending.unavailable(sku)
            + pending.unreserved(sku) + pending.used(sku, in: head.epoch)
    }

    /// Returns how many units may be sold without contacting the cluster.
    ///
    /// An exchange can't be refused once its return is on the way to the ledger, so its units are set aside until then.
    mutating func usableAllotment(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        let setAside = settings.has(.sellsExchangedUnits) ? 0 : returns.exchanged(sku)
        return max(0, try coveredAllotment(sku) - setAside)
    }

    /// Returns the units of an allotment that no open exchange is going to sell, which may be given back.
    mutating func spareAllotment(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        max(0, try allotment(sku).open - returns.exchanged(sku))
    }

    /// Returns the allotment, as far as the store's stock covers it.
    private mutating func coveredAllotment(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        let open = openAllotment(in: try staged.record(AgentKey(.allotment, sku.text)))
        guard open > 0, try unsellable(sku) == nil, try !awaitsUnit(of: sku) else { return 0 }
        if settings.has(.keepsUncoveredAllotment) { return open }
        let covered = open + min(0, try ownAvailable(sku))
        // While connected, a grant may rest on a delivery that the mirror is about to show. Offline, no such update
        // comes.
        return max(0, link.isCutOff ? min(covered, try ownFree(sku)) : covered)
    }

    /// Returns the reason why the ledger would refuse to sell an item at this store, or nil if there is none.
    mutating func unsellable(_ sku: SKU) throws(Rows.Failure) -> Refusal? {
        if try shop()?.state == .closed { return .locationClosed(head.location) }
        return try item(sku)?.state == .archived ? .itemArchived(sku) : nil
    }

    /// Returns the refusal for a plan that would take a stock level out of range, which the ledger would quarantine.
    mutating func overflow(of plan: FactPlan) throws(Rows.Failure) -> Refusal? {
        var lines = FactEffect(plan.command).lines
        if plan.isSale, let goods = plan.returned { lines += FactEffect(goods.command).lines }
        for line in lines {
            let sku = line.sku
            // Open returns and exchanges were checked earlier, and must still fit when they are recorded.
            let limit = LedgerLimits.bucketMax - returns.returned(sku) - returns.exchanged(sku)
            func fits(_ change: Quantity, _ units: Quantity) -> Bool {
                change == 0 || abs(Int128(units) + Int128(change)) <= Int128(limit)
            }
            guard fits(line.onHand, try ownOnHand(sku)),
                fits(line.unavailable, try ownUnavailable(sku))
            else { return .quantityOverflow(sku, head.location) }
        }
        return nil
    }

    /// Returns the unused units of an allotment's record, or 0 while the allotments are unknown.
    func openAllotment(in record: AgentRecord?) -> Quantity {
        head.allotmentsUnknownThrough == nil ? max(0, allotment(in: record).open) : 0
    }

    /// Returns the store's own price for an item, including the latest local edit.
    mutating func offeredPrice(_ sku: SKU) throws(Rows.Failure) -> Money? {
        if let edit = edits[sku] { return edit.edit.price }
        return try offer(sku)?.price
    }

    /// Returns an item's unit price at this store: the store's own price, or else the catalogue's.
    mutating func price(_ sku: SKU) throws(Rows.Failure) -> Money? {
        if let price = try offeredPrice(sku) { return price }
        guard let item = try item(sku), !item.currency.isEmpty else { return nil }
        return Money(amount: item.price, currency: item.currency)
    }

    /// Returns an item's watermarks, which are zero while a request for it waits.
    ///
    /// Configured watermarks follow the item's recent sales, within limits that count whole units.
    func watermarks(_ sku: SKU) -> (low: Quantity, high: Quantity) {
        if orderWaits.isRequested(sku), !settings.has(.keepsRequestedUnits) { return (0, 0) }
        // The whole shelf, as far as one line of a fact can give it back.
        guard var marks = settings.watermarks else {
            return (LedgerLimits.quantityMax / 2, LedgerLimits.quantityMax)
        }
        for limit in [\AllotmentWatermarks.lowMin, \.highMin, \.highMax] {
            marks[keyPath: limit] = measures[sku].steps(wholeUnits: marks[keyPath: limit])
        }
        return marks.watermarks(sold: demand.sold(sku), hours: demand.hoursCounted)
    }
}
