/// What rows may move, and that they say what they left behind.
extension JournalAudit {
    mutating func checkSum(_ movement: Movement, _ row: JournalRow) {
        var sum = sums[movement.key] ?? StockLevel()
        sum.onHand += movement.onHand
        sum.reserved += movement.reserved
        sum.allotted += movement.allotted
        sum.unavailable += movement.unavailable
        sum.incoming += movement.incoming
        sum.version += 1
        if row.kind == .setStockPolicy {
            sum.safetyStock = movement.after.safetyStock
            sum.backorderLimit = movement.after.backorderLimit
        }
        sums[movement.key] = sum
        goods += movement.onHand + movement.incoming
        if !sum.sameBuckets(as: movement.after) {
            report(2, row, "\(movement.key.text): \(movement.after) is not the sum so far")
        } else if sum != movement.after {
            report(10, row, "\(movement.key.text): \(movement.after) was not left by a row")
        }
    }

    /// Each kind of row moves its own buckets, in its own direction.
    mutating func checkBuckets(_ movement: Movement, _ row: JournalRow) {
        if !movement.isAllowed(in: row) { report(6, row, "moves \(movement)") }
        // What has happened may take what was promised; a conflict says so.
        if case .fact = row.cause { return }
        guard movement.breaksPromises(in: row.kind) else { return }
        report(4, row, "\(movement.key.text): available is \(movement.after.available)")
    }
}

extension Movement {
    var promised: Quantity { reserved + allotted }
    /// Whether it leaves promises and goods in transit alone.
    var isOfGoods: Bool { promised == 0 && incoming == 0 }
    /// Whether it leaves unavailable goods and goods in transit alone.
    var isOfPromises: Bool { unavailable == 0 && incoming == 0 }
    /// Whether it leaves everything but allotments alone.
    var isOfAllotments: Bool { onHand | reserved | unavailable | incoming == 0 }

    private func isAllowed(in kind: JournalRow.Kind) -> Bool {
        kind == .expire ? Release.allows(self) : kind.commandType?.allows(self) ?? false
    }

    /// Whether a promise took what was not there.
    func breaksPromises(in kind: JournalRow.Kind) -> Bool {
        guard onHand - reserved - allotted - unavailable < 0 else { return false }
        switch kind {
        case .sell, .reserve, .confirm: return !after.canPromise(0)
        case .shipTransfer, .markUnavailable: return after.available < 0
        default: return false
        }
    }

    /// A fact moves rights beside what its command moves.
    func isAllowed(in row: JournalRow) -> Bool {
        let replacesHold = row.kind == .reserve && row.document != nil
        if replacesHold, !changes { return true }
        guard case .fact = row.cause else { return isAllowed(in: row.kind) }
        var alone = self
        alone.allotted = 0
        switch row.kind {
        // Nothing was missing, or nothing moved but rights.
        case .count where isOfAllotments, .returnAllotment where isOfAllotments: return true
        default: return alone.isAllowed(in: row.kind)
        }
    }
}
