import Ledger

/// What there is at the store, as the agent sees it.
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

    /// On hand at the store, its own facts included.
    mutating func ownOnHand(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try level(sku).onHand + pending.onHand(sku)
    }

    mutating func ownUnavailable(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try level(sku).unavailable + pending.unavailable(sku)
    }

    /// The counters of an item's rights, as of the epoch.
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

    /// Promised to customers and not collected yet.
    mutating func ownReserved(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        max(0, try level(sku).reserved - pending.handedOver(sku))
    }

    /// On the shelf, fit for sale and not reserved, by the store's own book.
    mutating func ownFree(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try ownOnHand(sku) - ownUnavailable(sku) - ownReserved(sku)
    }

    /// How many units may be sold without asking: the allotment, as far as the shelf covers it.
    mutating func usableAllotment(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        let open = usableAllotment(in: try staged.record(AgentKey(.allotment, sku.text)))
        guard open > 0, try unsellable(sku) == nil else { return 0 }
        if settings.has(.keepsUncoveredAllotment) { return open }
        // What the ledger will have available once it has all facts. Below zero, the allotment is too large.
        let available =
            try level(sku).available + pending.onHand(sku) - pending.unavailable(sku)
            + pending.handedOver(sku) + pending.used(sku, in: head.epoch)
        let covered = open + min(0, available)
        // While connected, a grant may rest on a delivery that the copy is about to show. Offline, nothing more comes.
        return max(0, link.isCutOff ? min(covered, try ownFree(sku)) : covered)
    }

    /// Why the ledger would refuse to sell an item here; nil if it wouldn't.
    mutating func unsellable(_ sku: SKU) throws(Rows.Failure) -> Refusal? {
        if try shop()?.state == .closed { return .locationClosed(head.location) }
        return try item(sku)?.state == .archived ? .itemArchived(sku) : nil
    }

    func usableAllotment(in record: AgentRecord?) -> Quantity {
        head.allotmentsUnknownThrough == nil ? max(0, allotment(in: record).open) : 0
    }

    /// The store's own price, as changed here last.
    mutating func offeredPrice(_ sku: SKU) throws(Rows.Failure) -> Money? {
        if let edit = edits[sku] { return edit.edit.price }
        return try offer(sku)?.price
    }

    /// What a unit costs at the store.
    mutating func price(_ sku: SKU) throws(Rows.Failure) -> Money? {
        if let price = try offeredPrice(sku) { return price }
        guard let item = try item(sku), !item.currency.isEmpty else { return nil }
        return Money(amount: item.price, currency: item.currency)
    }

    /// The marks of an item, by what was sold of it.
    func watermarks(_ sku: SKU) -> (low: Quantity, high: Quantity) {
        settings.watermarks.watermarks(sold: demand.sold(sku), hours: demand.hoursCounted)
    }
}
