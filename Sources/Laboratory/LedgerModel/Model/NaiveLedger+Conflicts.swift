import Ledger

/// The model's rules for opening, updating and resolving conflicts.
extension NaiveLedger {
    func newConflict(
        _ kind: Conflict.Kind,
        of sku: SKU?,
        at location: LocationID,
        cause: FactMark?
    ) -> Conflict {
        Conflict(
            kind: kind,
            location: location,
            sku: sku,
            openedAt: position,
            openedTime: time,
            cause: cause
        )
    }

    func newConflict(_ kind: Conflict.Kind, at pair: Pair, cause: FactMark?) -> Conflict {
        newConflict(kind, of: pair.sku, at: pair.location, cause: cause)
    }

    func key(_ mark: FactMark, line: Int) -> StoreRecordKey {
        .factConflict(key(mark.location), mark.epoch, mark.sequence, line: line)
    }

    // MARK: - Shortages

    /// Keeps a conflict open exactly as long as a level is oversold, and another as long as it is negative.
    mutating func updateStockConflicts(at pair: Pair, cause: FactMark?) {
        let level = booked[pair] ?? StockLevel()
        let shortages: [(Conflict.Kind, StoreRecordKey, Quantity)] = [
            (.oversold, .oversold(key(pair)), level.overpromised),
            (.negativeOnHand, .negativeOnHand(key(pair)), -level.onHand),
        ]
        for (kind, key, units) in shortages {
            var conflict = conflicts[key] ?? newConflict(kind, at: pair, cause: cause)
            conflict.quantity = units
            conflicts[key] = units > 0 ? conflict : nil
        }
    }

    /// Returns customers' reservations since the horizon that have open units of a level, newest first.
    func promises(at pair: Pair, in states: Reservation.State...) -> [Reservation] {
        openReservations.reversed().compactMap { reservations[$0] }.filter {
            states.contains($0.state) && $0.owner.kind != .store
                && $0.openLines.quantity(at: pair) > 0
                && $0.maxExpireTime.earlier(by: Self.week) >= retention.horizon
        }
    }

    mutating func nameRisks(at pair: Pair) {
        let id = StoreRecordKey.oversold(key(pair))
        guard conflicts[id] != nil, level(pair).reserved > 0 else { return }
        let holds = promises(at: pair, in: .held).map(\.id)
        let moved = movedIn[pair, default: []].filter { reserved(by: $0, at: pair) > 0 }
        let orders = promises(at: pair, in: .requested, .confirmed).map(\.id)
        conflicts[id]?.promises = Array((holds + moved + orders).distinct.prefix(16))
    }

    // MARK: - Counts that may have overtaken a store's facts

    mutating func noteCountFromElsewhere(_ line: CountLine, at pair: Pair) {
        guard stores[pair.location] != nil else { return }
        stores[pair.location]?.counts[pair.sku] = time
        conflicts[.countConflict(key(pair))] = nil
        guard line.counted != line.book else { return }
        stores[pair.location]?.agent.lastCountTime = time
        stores[pair.location]?.foreignCounts[pair.sku] = time
        doubt(onHand(pair) - line.book, at: pair, cause: nil)
    }

    mutating func compareWithCounts(
        line index: Int,
        of command: Command,
        as mark: FactMark,
        knownToFollow earliest: LogTime
    ) {
        let line = command.factLines[index]
        let pair = Pair(line.sku, mark.location)
        guard let store = stores[mark.location] else { return }
        if let counted = store.foreignCounts[line.sku], counted > earliest {
            doubt(line.units, at: pair, cause: mark)
        } else if case .count(let count) = command {
            conflicts[.countConflict(key(pair))] = nil
            guard line.units != 0, !store.agent.link.isConnected else { return }
            doubt(onHand(pair) - count.lines[index].counted, at: pair, cause: mark)
        }
    }

    /// Notes a change of stock that a count's difference may include a second time.
    private mutating func doubt(_ units: Quantity, at pair: Pair, cause: FactMark?) {
        guard units != 0 else { return }
        let id = StoreRecordKey.countConflict(key(pair))
        var conflict = conflicts[id] ?? newConflict(.unmatched, at: pair, cause: cause)
        conflict.mismatch = .countOutdated
        conflict.quantity -= units
        conflicts[id] = conflict
    }

    // MARK: - Items that the catalogue lacks

    mutating func putAside(line index: Int, of fact: Fact, as mark: FactMark) {
        let line = fact.command.factLines[index]
        var conflict = newConflict(.unknownItem, of: line.sku, at: mark.location, cause: mark)
        (conflict.quantity, conflict.damaged) = (line.units, line.damaged)
        if case .receive(let delivery) = fact.command, !delivery.costs.isEmpty {
            conflict.cost = delivery.costs[index]
        }
        if fact.command.kind == .sell { waitingSales.insert(key(mark, line: index)) }
        conflicts[key(mark, line: index)] = conflict
    }

    mutating func noteCounts(in command: Command, at location: LocationID) {
        switch command {
        case .count(let count):
            // The book quantity of an unknown item consists of units that still wait in conflicts.
            for line in count.lines where items[line.sku] != nil || line.book == 0 {
                stores[location]?.counts[line.sku] = time
            }
        case .markUnavailable(let mark) where mark.reason == .countedDamage:
            for line in mark.lines { stores[location]?.damageCounts[line.sku] = time }
        default: break
        }
    }

    /// Books the units of an item that the catalogue now has, unless a later count has found them.
    private mutating func bookLate(_ conflict: Conflict, at pair: Pair, isSale: Bool) {
        func isCounted(_ counts: [SKU: LogTime]?) -> Bool {
            // The unknown SKU may have become another item's since.
            [conflict.sku ?? pair.sku, pair.sku].contains {
                counts?[$0] ?? conflict.openedTime > conflict.openedTime
            }
        }
        var line = FactLine(sku: pair.sku)
        if !isCounted(stores[pair.location]?.counts) { line.units = conflict.quantity }
        if !isCounted(stores[pair.location]?.damageCounts) { line.damaged = conflict.damaged }
        // A sale or a purchase counts as one even then, and the count's difference is taken back.
        if isSale || conflict.cost != nil {
            if isSale {
                remove(-conflict.quantity, at: pair, as: .sale)
            } else {
                if let cost = conflict.cost, !isCostCurrency(cost.currency),
                    let mark = conflict.cause
                {
                    var foreign = newConflict(
                        .unmatched,
                        of: conflict.sku,
                        at: pair.location,
                        cause: mark
                    )
                    (foreign.mismatch, foreign.wanted) = (.malformed, cost)
                    conflicts[key(mark, line: LedgerLimits.factLinesMax)] = foreign
                }
                row = takeRow(of: .receive)
                purchase([pair.line(conflict.quantity)], costing: [conflict.cost])
            }
            finishChange(cause: conflict.cause, isTrade: isSale)
            line.units -= conflict.quantity
        }
        move(line, at: pair.location)
    }

    // MARK: - Decisions

    mutating func resolve(_ command: ResolveConflict) throws(Refused) -> Outcome {
        let id = command.conflict
        try require(command.reason != nil, else: .reasonRequired)
        let conflict = try require(conflicts[id], else: .conflictNotFound(id))
        let isDecidable = [.unknownItem, .unmatched, .edit].contains(conflict.kind)
        try require(isDecidable, else: .conflictStands(id))
        conflicts[id] = nil
        guard command.decision == .apply else { return .done }
        let sku = try require(conflict.sku, else: .conflictStands(id))
        let pair = Pair(firstSKU(sku), conflict.location)
        switch conflict.kind {
        case .edit:
            return try set(
                SetOffer(
                    sku: pair.sku,
                    location: pair.location,
                    price: conflict.wanted,
                    fields: .price
                )
            )
        case .unknownItem:
            try require(!isMeasured(pair.sku), else: .conflictStands(id))
            try require([pair], to: .record)
            bookLate(conflict, at: pair, isSale: waitingSales.contains(id))
        default:
            try require(conflict.mismatch == .countOutdated, else: .conflictStands(id))
            correct(by: conflict.quantity, at: pair)
        }
        return .done
    }
}
