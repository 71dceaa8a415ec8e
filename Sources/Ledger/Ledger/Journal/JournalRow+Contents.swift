/// Accessors for the contents of a journal row other than its movements.
extension JournalRow {
    /// The outcome of the row's command, or nil if the ledger ended a hold by itself.
    public var outcome: Outcome? {
        switch cause {
        case .request(_, digest: _, actor: _, let outcome): outcome
        case .part(of: _, index: _, actor: _, let outcome): outcome
        case .fact(_, actor: _, let outcome): outcome
        case .expiry, .cure: nil
        }
    }

    /// The sender of the row's command, or nil if the ledger ended a hold by itself.
    public var actor: Actor? {
        switch cause {
        case .request(_, digest: _, let actor, outcome: _): actor
        case .part(of: _, index: _, let actor, outcome: _): actor
        case .fact(_, let actor, outcome: _): actor
        case .expiry, .cure: nil
        }
    }

    /// The reservation that the row created or changed, in its state after the row.
    public var reservation: Reservation? {
        switch cause {
        case .expiry(let reservation), .cure(let reservation, _): return reservation
        case .request, .part, .fact: break
        }
        if case .reservation(let reservation)? = outcome { return reservation }
        return nil
    }

    /// The order with a number that the row confirmed or reopened, or nil if there is none.
    package var numberedOrder: (number: Reference, id: ReservationID)? {
        guard kind == .confirm || kind == .reopen, let order = reservation,
            let number = order.orderReference
        else { return nil }
        return (number, order.id)
    }

    /// The answer that the row records for the request with this id, or nil if another event caused the row.
    package func answer(to id: RequestID) -> RememberedAnswer? {
        guard case .request(id, let digest, _, let outcome) = cause else { return nil }
        return RememberedAnswer(
            digest: digest,
            answer: Answer(position: position, logTime: logTime, outcome: outcome)
        )
    }

    /// The id of the sale that the row created or reopened, or nil if there is none.
    public var saleID: SaleID? {
        if kind == .reopen { return changedSale?.id }
        guard kind == .sell, outcome?.isRefusal == false else { return nil }
        if let sale { return sale }
        switch cause {
        case .request(let id, digest: _, actor: _, outcome: _): return SaleID(id)
        case .part(of: let id, let index, actor: _, outcome: _): return SaleID(id, index: index)
        // A sale in a fact always has an explicit id, which was returned above.
        case .expiry, .fact, .cure: return nil
        }
    }

    /// The sale that the row created or reopened, in its state at that time, or nil if there is none.
    ///
    /// The lines are rebuilt from the row's movements, because a sale has exactly one movement per line, in the same
    /// order.
    public var madeSale: Sale? {
        if kind == .reopen { return changedSale }
        guard let id = saleID, case .levels(let views)? = outcome,
            views.count == movements.count
        else { return nil }
        let lines = zip(views, movements).map { view, movement in
            SaleLine(sku: view.sku, location: view.location, sold: -movement.onHand)
        }
        var sale = Sale(id: id, lines: lines, version: 1)
        sale.costs = soldCosts
        if case .fact(let trace, actor: _, outcome: _) = cause,
            !trace.prices.isEmpty || trace.payment != nil
        {
            sale.receipt = SaleReceipt(
                prices: trace.prices,
                payment: trace.payment,
                totals: trace.totals
            )
        }
        return sale
    }

    /// The sale that this row returned goods to or reopened, in its state after the row.
    public var changedSale: Sale? {
        if case .sale(let sale)? = outcome { sale } else { nil }
    }

    /// The transfer that the row created or changed, in its state after the row.
    public var transfer: Transfer? {
        if case .transfer(let transfer)? = outcome { transfer } else { nil }
    }

    /// The offer that the row created or changed, in its state after the row.
    public var offer: Offer? {
        if case .offer(let offer)? = outcome { offer } else { nil }
    }
}

/// Tells the sales and returns that had to be booked as adjustments from other adjustments.
extension JournalRow {
    /// The store's fact that the row books, if it books one.
    package var trace: FactTrace? {
        if case .fact(let trace, actor: _, outcome: _) = cause { trace } else { nil }
    }

    /// Whether the row books goods that a till sold or took back, whatever its kind.
    ///
    /// A fact that doesn't match its document becomes an adjustment, but its money did change hands. So does the sale
    /// of an item that was not in the catalogue, when its conflict is applied.
    package var isTillTrade: Bool {
        guard let trace else { return false }
        return !trace.prices.isEmpty || trace.payment != nil || reason == .lateItem
    }

    /// Whether the row books a return from the connector, which doesn't know the sale that it belongs to.
    package var isSourceReturn: Bool { reason == .sourceReturn && trace != nil }
}
