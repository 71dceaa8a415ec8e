/// Checks that each journal row's movements suit its kind and add up to the levels that it records.
extension JournalAudit {
    mutating func checkSum(_ movement: Movement, _ row: JournalRow) {
        var sum = sums[movement.key] ?? StockLevel()
        sum.onHand += movement.onHand
        sum.reserved += movement.reserved
        sum.allotted += movement.allotted
        sum.unavailable += movement.unavailable
        sum.incoming += movement.incoming
        sum.version += 1
        if row.kind.setsPolicy {
            sum.safetyStock = movement.after.safetyStock
            sum.backorderLimit = movement.after.backorderLimit
        }
        sums[movement.key] = sum
        goods += Int128(movement.onHand + movement.incoming)
        if !sum.sameBuckets(as: movement.after) {
            report(
                2,
                row,
                "\(movement.key.text): \(movement.after) differs from the sum of the movements so far"
            )
        } else if sum != movement.after {
            report(
                10,
                row,
                "\(movement.key.text): \(movement.after) has a version or policy that no row explains"
            )
        }
    }

    /// Checks that the movement changes only the buckets that the row's kind may change, in the allowed direction.
    mutating func checkBuckets(_ movement: Movement, _ row: JournalRow) {
        if !movement.isAllowed(in: row) {
            report(6, row, "this kind of row can't make the movement \(movement)")
        }
        // A fact may use up stock that was promised; the ledger opens a conflict in that case.
        if case .fact = row.cause { return }
        guard movement.breaksPromises(in: row.kind) else { return }
        report(4, row, "\(movement.key.text): available is \(movement.after.available)")
    }
}

extension JournalRow.Kind {
    /// Whether rows of this kind may change the safety stock and the backorder limit of their levels.
    package var setsPolicy: Bool { self == .setStockPolicy || self == .changeUnit }
}

extension Movement {
    var promised: Quantity { reserved + allotted }
    /// Whether the movement leaves the total of promised units and the incoming units unchanged.
    var isOfGoods: Bool { promised == 0 && incoming == 0 }
    /// Whether the movement leaves the unavailable and incoming units unchanged.
    var isOfPromises: Bool { unavailable == 0 && incoming == 0 }
    /// Whether the movement changes no bucket other than `allotted`.
    var isOfAllotments: Bool { onHand | reserved | unavailable | incoming == 0 }

    private func isAllowed(in kind: JournalRow.Kind) -> Bool {
        switch kind {
        case .expire: Release.allows(self)
        case .reviseOrder: isOfPromises && onHand == 0
        default: kind.commandType?.allows(self) ?? false
        }
    }

    /// Whether the movement reduces the available stock further than a command of this kind may.
    func breaksPromises(in kind: JournalRow.Kind) -> Bool {
        guard onHand - reserved - allotted - unavailable < 0 else { return false }
        switch kind {
        case .sell, .reserve, .confirm, .fulfill, .moveOrder, .decideOrder:
            return !after.canPromise(0)
        case .shipTransfer, .markUnavailable: return after.available < 0
        default: return false
        }
    }

    /// Whether `row` may contain this movement; a fact may change `allotted` in addition to its command's buckets.
    func isAllowed(in row: JournalRow) -> Bool {
        let replacesHold = row.kind == .reserve && row.document != nil
        if replacesHold, !changes { return true }
        guard case .fact = row.cause else { return isAllowed(in: row.kind) }
        var alone = self
        alone.allotted = 0
        // A sale of units that were thought missing makes them available again.
        if row.kind == .sell { alone.unavailable = max(0, unavailable) }
        switch row.kind {
        // A count without a difference, a repeated return and a returned allotment change only `allotted`.
        case .count where isOfAllotments, .returnGoods where isOfAllotments,
            .returnAllotment where isOfAllotments:
            return true
        // The adjustment that replaces a fact also moves the fact's damaged units.
        case .adjust where row.reason == .unmatchedFact: return alone.isOfGoods
        default: return alone.isAllowed(in: row.kind)
        }
    }
}
