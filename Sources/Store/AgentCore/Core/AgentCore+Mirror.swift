import Ledger

/// Maintains the mirror, the agent's local copy of its location's rows, which is downloaded in pages and then updated
/// by the feed.
///
/// A new mirror is built beside the old one. The pages come first, each at its own position. Then the feed is followed
/// from before the first page until it is past the last. The feed contains every change in between, so all rows end up
/// at one position, and the agent knows which of its facts they include.
///
/// Tills wait while the new rows replace the old ones, so the new mirror holds only the rows that differ.
extension AgentCore {
    /// Requests the next page of the mirror's download.
    mutating func pumpMirror() throws(Rows.Failure) {
        guard let session, let table = session.table, !link.has({ $0 == .page }) else { return }
        call(.page, .page(table, token: session.token, atLeast: session.base))
    }

    mutating func take(_ page: MirrorPage) throws(Rows.Failure) {
        guard var session, let table = session.table else { return }
        try stage(page.rows, &session)
        session.through = max(session.through, page.position)
        session.token = page.nextToken
        if page.nextToken == nil { session.table = MirrorTable(rawValue: table.rawValue + 1) }
        let isComplete = session.table == nil
        self.session = session
        guard isComplete else { return }
        link.isFollowing = true
        effects.append(.follow(after: session.base))
        if session.through <= session.position { try promote() }
    }

    private mutating func stage(
        _ rows: MirrorPage.Rows,
        _ session: inout MirrorSync
    ) throws(Rows.Failure) {
        switch rows {
        case .items(let items):
            for item in items {
                try stage(.item(item), .nextItem, item.firstSKU.text, session)
                session.measures.note(item)
                list(ifRenamed: item)
            }
        case .offers(let offers):
            for offer in offers { try stage(.offer(offer), .nextOffer, offer.sku.text, session) }
        case .levels(let views):
            for view in views {
                try stage(.level(view.level.buckets), .nextLevel, view.sku.text, session)
            }
        case .reservations(let reservations):
            for found in reservations {
                try stage(.reservation(found), .nextReservation, found.id.text, session)
            }
        case .transfers(let transfers):
            for found in transfers {
                try stage(.transfer(found), .nextTransfer, found.id.text, session)
            }
        case .purchaseOrders(let orders):
            for order in orders { try take(order, true) }
        case .allotments(let views):
            for view in views where view.allotment.epoch == head.epoch {
                if session.isOfRestoredLedger {
                    set(view.allotment, view.sku)
                } else {
                    try raise(view)
                }
                session.recalls[view.sku] = view.allotment.recalled
            }
        }
    }

    /// Stages a downloaded row, unless the old mirror has an identical row that will be kept.
    private mutating func stage(
        _ record: AgentRecord,
        _ kind: AgentKey.Kind,
        _ name: String,
        _ session: MirrorSync
    ) throws(Rows.Failure) {
        if let old = kind.promoted, !session.dropped.contains(old),
            try staged.record(AgentKey(old, name)) == record
        {
            return
        }
        staged.set(record, AgentKey(kind, name))
    }

    /// Applies a reported grant.
    ///
    /// The granted total only rises within an epoch, so late and duplicate reports change nothing.
    mutating func raise(_ view: AllotmentView) throws(Rows.Failure) {
        guard view.allotment.epoch == head.epoch else { return }
        var allotment = try allotment(view.sku)
        guard view.allotment.granted > allotment.granted else { return }
        allotment.granted = view.allotment.granted
        set(allotment, view.sku)
        review.add(view.sku)
    }

    /// Applies rows from the feed.
    ///
    /// If there is a gap between the mirror and the rows, the mirror is downloaded again.
    mutating func take(
        _ rows: [FeedRow],
        after: Position,
        through: Position
    ) throws(Rows.Failure) {
        guard head.frozen == nil, link.isFollowing else { return }
        let position: Position
        if let session {
            position = session.position
        } else {
            guard let mirror = head.mirror else { return }
            position = mirror.position
        }
        guard through > position else { return }
        guard after <= position else { return lose(.compacted) }
        disagrees = false
        for row in rows where row.position > position {
            try apply(row)
            guard head.frozen == nil else { return }
        }
        if session != nil {
            session?.position = through
            if let session, session.table == nil, session.through <= through { try promote() }
        } else {
            head.mirror?.position = through
        }
        if disagrees { renew() }
    }

    /// Handles the end of the feed, by following it again or by downloading the mirror again.
    mutating func lose(_ loss: FeedLoss) {
        if loss == .compacted {
            needsResync = true
            session = nil
        }
        if link.isUp { renew() }
    }

    /// Replaces the old mirror with the new one, whose download is complete.
    private mutating func promote() throws(Rows.Failure) {
        guard let session else { return }
        try endWaits { [measures] in measures[$0] != session.measures[$0] }
        let earlier = head.mirror == nil || session.isOfRestoredLedger ? nil : renames
        head.mirror = AgentHead.Mirror(position: session.position, known: session.known)
        head.allotmentsUnknownThrough = nil
        staged.clear(session.dropped)
        staged.set(.number(AgentKey.mirrorFormat), .completeMirror)
        try replaceMeasures(with: session.measures)
        staged.promote()
        try flush()
        try loadRenames()
        try loadWaits()
        self.session = nil
        needsResync = false
        pending.drop(through: session.known)
        for (sku, quantity) in session.recalls.sorted(by: { $0.key < $1.key }) {
            recall(quantity, of: sku)
        }
        review.nextReview = clock.steady
        link.reportSoon()
        guard let earlier else { return }
        for entry in try staged.records(.renamed, after: nil, limit: .max) {
            let sku = SKU(unchecked: entry.name)
            guard earlier.unitChanges(of: sku) != renames.unitChanges(of: sku) else { continue }
            try doubtAllotment(of: sku)
        }
    }

    /// Queues the recalled units to be given back, except those that a pending fact already gives back.
    private mutating func recall(_ quantity: Quantity, of sku: SKU) {
        let wanted = quantity - pending.givenBack(sku)
        review.recalls[sku] = wanted > 0 ? wanted : nil
    }

    private mutating func apply(_ row: FeedRow) throws(Rows.Failure) {
        let isNext = session != nil
        note(logTime: row.logTime)
        if let mark = row.fact, mark.epoch >= head.firstEpoch {
            if mark.epoch > head.epoch {
                disagrees = true
            } else if mark.sequence > head.sequence {
                return try freeze(.oldCopy)
            } else {
                know(mark.sequence)
            }
        }
        for view in row.levels {
            if row.isCount || row.isReportOfMissing, row.fact == nil, !isNext {
                try followInOpenCount(view)
            }
            if row.fact == nil, try level(view.sku).onHand != view.level.onHand {
                versions.noteMove(of: view.sku)
            }
            staged.set(
                .level(view.level.buckets),
                AgentKey(isNext ? .nextLevel : .level, view.sku.text)
            )
            if !isNext { review.add(view.sku) }
        }
        // The ledger can't order later sales against the count until it knows that all earlier sales have arrived.
        if row.isCount, row.fact == nil { link.reportSoon() }
        if let store = row.store { take(store.settings) }
        if let sku = row.editedItem {
            note(edited: sku, at: row.position)
            if row.changesUnit { awaitedUnits.insert(sku) }
        }
        if let offer = row.offer { try take(offer, isNext ? .nextOffer : .offer) }
        if let hold = row.replacedHold {
            staged.set(nil, AgentKey(isNext ? .nextReservation : .reservation, hold.text))
        }
        if let found = row.reservation { try take(found, isNext) }
        for order in row.erasedOrders { try eraseRecipient(of: order) }
        if let found = row.transfer { try take(found, isNext) }
        if let found = row.purchaseOrder { try take(found, isNext) }
        if let store = row.store, store.instance != head.instance || store.epoch > head.epoch {
            disagrees = true
        }
        guard let allotments = row.allotments else { return }
        if allotments.epoch > head.epoch { disagrees = true }
        for view in allotments.views where allotments.epoch == head.epoch {
            try raise(view)
            guard allotments.isRecall else { continue }
            if isNext {
                session?.recalls[view.sku] = view.allotment.recalled
            } else {
                recall(view.allotment.recalled, of: view.sku)
            }
        }
    }

    mutating func take(_ settings: StoreSettings) {
        if settings.onlineShare != storeSettings.onlineShare { review.nextReview = clock.steady }
        storeSettings = settings
    }

    /// Records that the levels from the feed include the agent's own facts up to `sequence`.
    private mutating func know(_ sequence: UInt64) {
        if session != nil {
            let known = session?.known ?? 0
            session?.known = max(known, sequence)
        } else if let known = head.mirror?.known, sequence > known {
            head.mirror?.known = sequence
            pending.drop(through: sequence)
        }
    }

    mutating func take(_ offer: Offer, _ kind: AgentKey.Kind) throws(Rows.Failure) {
        let key = AgentKey(kind, offer.sku.text)
        if case .offer(let known)? = try staged.record(key), known.version >= offer.version {
            return
        }
        staged.set(.offer(offer), key)
    }

    private mutating func take(
        _ found: Reservation,
        _ isNext: Bool
    ) throws(Rows.Failure) {
        let key = AgentKey(isNext ? .nextReservation : .reservation, found.id.text)
        if case .reservation(let known)? = try staged.record(key),
            known.version >= found.version
        {
            return
        }
        let isHere = found.hasUnits(at: head.location) || found.waits(for: head.location)
        staged.set(found.isOpen && isHere ? .reservation(found) : nil, key)
        guard !isNext else { return }
        for sku in orderWaits.update(found, at: head.location) { review.add(sku) }
    }

    private mutating func eraseRecipient(of order: ReservationID) throws(Rows.Failure) {
        for key in [AgentKey(.reservation, order.text), AgentKey(.nextReservation, order.text)] {
            guard case .reservation(let known)? = try staged.record(key) else { continue }
            staged.set(.reservation(known.redacted), key)
        }
    }

    private mutating func take(_ found: Transfer, _ isNext: Bool) throws(Rows.Failure) {
        let key = AgentKey(isNext ? .nextTransfer : .transfer, found.id.text)
        if case .transfer(let known)? = try staged.record(key), known.version >= found.version {
            return
        }
        staged.set(found.isOpen ? .transfer(found) : nil, key)
    }

    private mutating func take(_ found: PurchaseOrder, _ isNext: Bool) throws(Rows.Failure) {
        var key = AgentKey.purchaseOrder(found.id)
        if isNext { key.kind = .nextPurchaseOrder }
        if case .purchaseOrder(let known)? = try staged.record(key), known.version >= found.version
        {
            return
        }
        staged.set(found.isExpected ? .purchaseOrder(found.withoutCosts) : nil, key)
    }
}

extension StockLevel {
    /// This level reduced to the quantities that the feed reports, which are all that an agent needs.
    fileprivate var buckets: StockLevel {
        var level = self
        (level.safetyStock, level.backorderLimit, level.version) = (0, 0, 0)
        return level
    }
}
