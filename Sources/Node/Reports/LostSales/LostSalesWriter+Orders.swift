import Ledger
import LedgerDatabase
import SQLiteSupport

/// Finds the units that an order lost, by comparing it with its previous version.
extension LostSalesWriter {
    func orderLosses(in row: JournalRow) throws(DatabaseError) -> [Loss] {
        // Most rows are carts' or simple hand-overs, and their previous versions needn't be read.
        guard row.kind != .reopen, let order = row.reservation,
            order.terms != nil || order.orderReference != nil,
            order.routing != nil || order.lines.contains(where: { $0.released > 0 }),
            let previous = previousVersion(of: order, before: row),
            previous.state == .confirmed || previous.state == .requested
        else { return [] }
        let isDeclined = previous.state == .requested && order.routing?.lastStep == .declined
        let cancelled = previous.lines.map {
            max(0, (order.line(like: $0)?.released ?? 0) - $0.released)
        }
        let moved =
            row.movements.contains { $0.onHand != 0 } ? [] : order.unitsMoved(since: previous)
        var losses: [Loss] = []
        var culprit: Loss?
        let outcomes = [
            (isDeclined ? LostSales.Outcome.declined : .cancelled, cancelled), (.moved, moved),
        ]
        for (outcome, units) in outcomes where !units.isEmpty {
            let worths = previous.worths(
                ofLast: units,
                of: previous.lines.map { $0.requested - $0.released }
            )
            for (index, line) in previous.lines.enumerated() where units[index] > 0 {
                guard let key = try ledger.levelKey(line.sku, at: line.location) else { continue }
                let loss = Loss(
                    key: key,
                    cause: try cause(of: line, at: key, in: previous, row),
                    outcome: outcome,
                    quantity: units[index],
                    amount: previous.terms?.prices[index].map {
                        Money(amount: Int64(clamping: worths[index].net), currency: $0.currency)
                    }
                )
                losses.append(loss)
                if culprit == nil, loss.cause != .other { culprit = loss }
            }
        }
        // The lines that were in order went with one that wasn't, so they count against its location and cause.
        return losses.map { loss in
            guard let culprit, loss.cause == .other else { return loss }
            var shared = loss
            shared.key = LevelKey(location: culprit.key.location, item: loss.key.item)
            shared.cause = culprit.cause
            return shared
        }
    }

    private func cause(
        of line: ReservationLine,
        at key: LevelKey,
        in previous: Reservation,
        _ row: JournalRow
    ) throws(DatabaseError) -> LostSales.Cause {
        if row.kind == .reportMissing { return .missingUnit }
        // Only a request has waiting units before it is confirmed, and only goods that weren't found afterwards.
        if line.waiting > 0 { return previous.state == .requested ? .outage : .missingUnit }
        guard row.movements.contains(where: { $0.key == key && $0.before.unfilled > 0 }) else {
            return .other
        }
        return try shortageCause(at: key) ?? .soldOut
    }

    /// Returns nil if that version was dropped, or is in a damaged volume, which must not stop all reports.
    private func previousVersion(of order: Reservation, before row: JournalRow) -> Reservation? {
        let rows = try? ledger.sequences(
            ofDocument: ledger.hasher.hash(order.id),
            through: row.sequence - 1
        )
        return rows?.lazy.compactMap { try? ledger.anyRow($0).reservation }
            .first { $0.id == order.id && $0.version < order.version }
    }
}

extension Reservation {
    fileprivate func line(like other: ReservationLine) -> ReservationLine? {
        lines.first { $0.sku == other.sku && $0.location == other.location }
    }

    /// Returns how many units of each of the previous version's lines are now at other locations.
    fileprivate func unitsMoved(since previous: Reservation) -> [Quantity] {
        // A line can also shrink because another shop has revised the order, and then no other line grows.
        var gained: [SKU: Quantity] = [:]
        for line in lines {
            gained[line.sku, default: 0] += max(
                0,
                line.requested - (previous.line(like: line)?.requested ?? 0)
            )
        }
        return previous.lines.map { before in
            let units = min(
                max(0, before.requested - (line(like: before)?.requested ?? 0)),
                gained[before.sku] ?? 0
            )
            gained[before.sku]? -= units
            return units
        }
    }
}
