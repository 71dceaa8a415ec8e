import Ledger

/// Reads the journal, and checks what the manual promises about orders without predicting any answer.
///
/// 1. A promised order stays promised, and loses units only by a cancellation, a hand-over or its shop's revision.
/// 2. No till hands over units that were moved or cancelled, unless head office didn't wait for the store.
/// 3. A store's answer turns no request away whose units were on the shelf all the time.
/// 4. A store's answers decide its requests oldest first.
/// 5. A report of missing goods takes all unpromised units off sale, until a person has seen them.
/// 6. Only a delivery moves by itself, at most three times, and never to a location that lacked its goods.
struct OrderTracker {
    /// What has not gone wrong in the run so far, which decides the checks that apply.
    struct Premises {
        /// Whether no store's database was lost or copied, no allotment was revoked, and the ledger wasn't restored.
        let hasSoundAgents: Bool
        /// Whether, besides that, tills sell only within allotments and nobody corrects stock.
        let keepsPromises: Bool
        /// The orders that were changed without waiting for their stores, or nil if any may have been.
        let overruled: Set<ReservationID>?
    }

    /// The orders that wait for stores, oldest wait first.
    private(set) var waiting: [ReservationID] = []
    private(set) var automaticMoves: [ReservationID: Int] = [:]
    private(set) var exhaustedMoves = 0
    private(set) var lateHandOvers = 0
    private var rowsRead = 0
    private var orders: [ReservationID: Reservation] = [:]
    private var confirmed: Set<ReservationID> = []
    private var levels: [LevelKey: StockLevel] = [:]
    /// For each request, the units that have been on its stores' shelves and promised to nobody ever since it began.
    private var untouched: [ReservationID: [LevelKey: Quantity]] = [:]
    /// The locations from which each delivery has moved by itself.
    private var abandoned: [ReservationID: Set<LocationID>] = [:]

    mutating func follow(_ cluster: SimulatedCluster, given premises: Premises) throws(Violation) {
        for row in cluster.state.journal.dropFirst(rowsRead) {
            rowsRead += 1
            try checkHandOver(row, premises)
            try checkUnavailableUnits(row, premises)
            if let order = row.reservation, let before = orders[order.id] {
                try checkPromise(of: order, since: before, row)
                try countAutomaticMove(of: order, since: before, row)
                if case .part = row.cause, row.kind == .decideOrder, before.wait?.kind == .request {
                    if premises.hasSoundAgents { try checkTurn(of: before, row) }
                    if premises.keepsPromises {
                        try checkShelf(for: order, since: before, row, cluster)
                    }
                }
            }
            remember(row, cluster)
        }
    }

    private mutating func remember(_ row: JournalRow, _ cluster: SimulatedCluster) {
        for move in row.movements {
            levels[move.key] = move.after
            let taken = max(0, move.reserved + move.unavailable - move.onHand)
            for id in waiting { untouched[id]?[move.key]? -= taken }
        }
        guard let order = row.reservation else { return }
        let before = orders.updateValue(order, forKey: order.id)
        if order.state == .confirmed { confirmed.insert(order.id) }
        guard order.wait?.since != before?.wait?.since else { return }
        waiting.removeAll { $0 == order.id }
        untouched[order.id] = nil
        guard order.wait != nil else { return }
        waiting.append(order.id)
        for line in order.lines where line.waiting > 0 {
            guard let key = cluster.key(line.sku, at: line.location) else { continue }
            untouched[order.id, default: [:]][key] = levels[key]?.unpromised ?? 0
        }
    }

    private func violation(_ problem: String, _ row: JournalRow) -> Violation {
        Violation(.orders, "\(problem), at position \(row.position): \(row)")
    }

    private func checkPromise(
        of order: Reservation,
        since before: Reservation,
        _ row: JournalRow
    ) throws(Violation) {
        guard before.isPromised else { return }
        let cancels =
            row.kind == .release || row.kind == .decideOrder && before.wait?.kind == .cancellation
        let voided = row.isVoid ? before.units(\.fulfilled) - order.units(\.fulfilled) : 0
        if !cancels, row.kind != .fulfill, row.kind != .reviseOrder,
            order.units(\.outstanding) != before.units(\.outstanding) + voided
        {
            throw violation("a promised order has lost units", row)
        }
        let backed = order.wait?.backing.reduce(0) { $0 + $1.quantity } ?? 0
        if order.state == .requested, backed != order.units(\.waiting) {
            throw violation("a promised request has lost its backing", row)
        }
    }

    private mutating func checkHandOver(_ row: JournalRow, _ premises: Premises) throws(Violation) {
        // The order takes cancelled and moved units back on; if that isn't enough, they become an adjustment.
        let restored = row.reservation.flatMap { order in
            let before = orders[order.id]?.lines ?? []
            let hasFewer = zip(before, order.lines).contains { $0.released > $1.released }
            let isMovedBack = before.contains {
                $0.location != row.trace?.mark.location && order.requested(like: $0) < $0.requested
            }
            return row.kind == .fulfill && (hasFewer || isMovedBack) ? order.id : nil
        }
        let unmatched =
            row.reason == .unmatchedFact
            ? row.document.map { ReservationID(unchecked: $0.text) } : nil
        guard let id = restored ?? unmatched, confirmed.contains(id),
            row.movements.contains(where: { $0.onHand < 0 })
        else { return }
        lateHandOvers += 1
        if premises.hasSoundAgents, premises.overruled?.contains(id) == false {
            throw violation("a till has handed over units that were moved or cancelled", row)
        }
    }

    private func checkShelf(
        for order: Reservation,
        since request: Reservation,
        _ row: JournalRow,
        _ cluster: SimulatedCluster
    ) throws(Violation) {
        let asked = request.lines.filter {
            $0.waiting > 0 && request.wait?.stores.contains($0.location) == true
        }
        let wereThere = asked.allSatisfy { line in
            cluster.key(line.sku, at: line.location).flatMap { untouched[order.id]?[$0] } ?? 0
                >= line.waiting
        }
        if wereThere, asked.contains(where: { order.outstanding(like: $0) < $0.outstanding }) {
            throw violation("a store that had the units has turned a request away", row)
        }
    }

    private func checkTurn(of request: Reservation, _ row: JournalRow) throws(Violation) {
        guard let wait = request.wait, wait.stores.count == 1 else { return }
        for id in waiting {
            guard let older = orders[id]?.wait, older.kind == .request, older.since < wait.since,
                older.stores.contains(wait.stores[0])
            else { continue }
            throw violation("a request was decided before the older \(id)", row)
        }
    }

    private func checkUnavailableUnits(_ row: JournalRow, _ premises: Premises) throws(Violation) {
        let inspections: [JournalRow.Kind] = [
            .count, .markUnavailable, .writeOff, .adjust, .resolveConflict, .reverseDelivery,
            .changeUnit,
        ]
        for move in row.movements {
            let wereSold = row.kind == .sell && move.unavailable >= move.onHand
            if move.unavailable < 0, !wereSold, !inspections.contains(row.kind) {
                throw violation("unavailable units are on sale again without a count", row)
            }
            let isReported =
                row.kind == .reportMissing && (move.reserved < 0 || move.unavailable > 0)
            if isReported, premises.hasSoundAgents, move.after.unpromised > 0 {
                throw violation("units are still on sale where goods were not found", row)
            }
        }
    }

    private mutating func countAutomaticMove(
        of order: Reservation,
        since before: Reservation,
        _ row: JournalRow
    ) throws(Violation) {
        let isAnswer =
            row.kind == .decideOrder && before.state == .confirmed && before.wait?.kind == .request
        guard row.kind == .reportMissing || isAnswer else { return }
        let moves = automaticMoves[order.id, default: 0]
        let gained = order.lines.filter { $0.outstanding > before.outstanding(like: $0) }
        guard !gained.isEmpty else {
            if moves == 3, row.kind == .reportMissing { exhaustedMoves += 1 }
            return
        }
        let left = before.lines.filter { $0.outstanding > order.outstanding(like: $0) }.map(
            \.location
        )
        abandoned[order.id, default: []].formUnion(left)
        automaticMoves[order.id] = moves + 1
        guard moves < 3, order.recipient?.isDelivery == true,
            abandoned[order.id, default: []].isDisjoint(with: gained.map(\.location))
        else { throw violation("an order has moved by itself although it may not", row) }
    }
}

extension StockLevel {
    /// The units on the shelf that are on sale, whether or not they are allotted.
    fileprivate var unpromised: Quantity { onHand - reserved - unavailable }
}

extension Reservation {
    fileprivate func units(_ part: (ReservationLine) -> Quantity) -> Quantity {
        lines.reduce(0) { $0 + part($1) }
    }

    fileprivate func requested(like line: ReservationLine) -> Quantity {
        lines.first { $0.sku == line.sku && $0.location == line.location }?.requested ?? 0
    }

    /// Returns the outstanding units of the same item and location as another version's line.
    fileprivate func outstanding(like line: ReservationLine) -> Quantity {
        lines.first { $0.sku == line.sku && $0.location == line.location }?.outstanding ?? 0
    }
}
