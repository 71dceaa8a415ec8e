import Ledger

/// A till's action in a stock count.
package enum CountStep: UInt8, Sendable {
    /// Adds the lines to the open count, without changing any stock.
    case part = 1
    /// Books the lines and removes them from the open count, whose totals they must match.
    case book = 2
    /// Removes the lines from the open count without booking them.
    case discard = 3
    /// Books the lines at once, apart from the open count, but only if their stock still has their book and version.
    case unmoved = 4
}

/// The open count: a stock count to which several people contribute, each for a part of the store.
extension AgentCore {
    /// Returns a page of the lines that are counted but not yet booked, in SKU order after `name`.
    package mutating func openCount(
        after name: String?,
        limit: Int
    ) throws(Rows.Failure) -> [OpenCountLine] {
        try flush()
        return try staged.records(.counted, after: rowName(name), limit: limit).compactMap {
            if case .counted(let line) = $0.record { line } else { nil }
        }
    }

    private mutating func counted(_ sku: SKU) throws(Rows.Failure) -> OpenCountLine? {
        guard case .counted(let line)? = try staged.record(AgentKey(.counted, sku.text)) else {
            return nil
        }
        return line
    }

    /// Refuses lines that somebody else has added to or booked since they were shown.
    mutating func outdatedCount(_ request: TillRequest) throws(Rows.Failure) -> Refusal? {
        var moved: [LevelView] = []
        for line in request.countLines where try counted(line.sku)?.total != line {
            moved.append(
                LevelView(sku: line.sku, location: head.location, level: try level(line.sku))
            )
        }
        return moved.isEmpty ? nil : .countOutdated(moved)
    }

    /// Refuses lines whose stock has moved since counting began, because nobody knows whether the count saw that.
    mutating func movedSinceCounted(_ request: TillRequest) throws(Rows.Failure) -> Refusal? {
        let moved = try ownLevels(countedBy: request).filter { view in
            let version = versions[view.sku]
            return request.countLines.contains {
                $0.sku == view.sku
                    && ($0.book, $0.bookVersion ?? version) != (view.level.onHand, version)
            }
        }
        return moved.isEmpty ? nil : .countOutdated(moved)
    }

    /// Returns the stock of a count's items with all of the store's facts, or nothing for any other request.
    mutating func ownLevels(countedBy request: TillRequest?) throws(Rows.Failure) -> [LevelView] {
        try (request?.countLines ?? []).map { line throws(Rows.Failure) in
            var level = StockLevel()
            (level.onHand, level.unavailable) = (
                try ownOnHand(line.sku), try ownUnavailable(line.sku)
            )
            return LevelView(sku: line.sku, location: head.location, level: level)
        }
    }

    /// Adjusts the open count by what another of the store's counts has just booked, so that nothing is booked twice.
    mutating func followInOpenCount(ownCountOf before: [LevelView]) throws(Rows.Failure) {
        for view in before {
            try adjustOpenCount(
                view.sku,
                onHand: try ownOnHand(view.sku) - view.level.onHand,
                unavailable: try ownUnavailable(view.sku) - view.level.unavailable
            )
        }
    }

    mutating func dropCounted(_ request: TillRequest) {
        for line in request.countLines { staged.set(nil, AgentKey(.counted, line.sku.text)) }
    }

    /// Adjusts an open count line by head office's count or report of missing goods, so that nothing is booked twice.
    ///
    /// The mirror must still hold the level from before that change.
    mutating func followInOpenCount(_ after: LevelView) throws(Rows.Failure) {
        let before = try level(after.sku)
        try adjustOpenCount(
            after.sku,
            onHand: after.level.onHand - before.onHand,
            unavailable: after.level.unavailable - before.unavailable
        )
    }

    mutating func corrections(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        try number(AgentKey(.corrections, sku.text))
    }

    /// Changes the book quantities of an item's line in the open count, if it has one, and of parts that will join it.
    mutating func adjustOpenCount(
        _ sku: SKU,
        onHand: Quantity = 0,
        unavailable: Quantity
    ) throws(Rows.Failure) {
        if onHand != 0 {
            staged.set(
                .number(try corrections(sku).clampedSum(onHand)),
                AgentKey(.corrections, sku.text)
            )
        }
        guard var line = try counted(sku) else { return }
        let limit = LedgerLimits.bucketMax
        line.total.book = min(max(line.total.book + onHand, -limit), limit)
        if let book = line.damage?.book {
            line.damage?.book = min(max(book + unavailable, 0), limit)
        }
        staged.set(.counted(line), AgentKey(.counted, sku.text))
    }

    /// Converts an item's line in the open count to a new measure, or drops it if it doesn't fit.
    mutating func restateOpenCount(of sku: SKU, in measure: Measure) throws(Rows.Failure) {
        guard var line = try counted(sku) else { return }
        let places = measures[sku].decimals
        var fits = true
        func restate(_ quantity: inout Quantity) {
            let steps = measure.steps(quantity, withDecimals: places)
            if steps?.magnitude ?? .max > LedgerLimits.quantityMax.magnitude { fits = false }
            quantity = steps ?? 0
        }
        restate(&line.total.counted)
        restate(&line.total.book)
        if var damage = line.damage {
            restate(&damage.counted)
            restate(&damage.book)
            line.damage = damage
        }
        staged.set(fits ? .counted(line) : nil, AgentKey(.counted, sku.text))
    }

    /// Adds a part to the open count or discards lines from it, neither of which creates a fact.
    mutating func noteCount(_ requested: WaitingSale) throws(Rows.Failure) {
        if requested.request.countStep == .discard {
            dropCounted(requested.request)
        } else if let refusal = try add(part: requested.request) {
            return try refuse(requested, refusal)
        }
        try acceptWithoutFact(requested, lines: [])
    }

    /// Adds a partial count to the open count.
    ///
    /// An item keeps the book quantity of its first part, so that later sales are not undone when the count is booked.
    private mutating func add(part: TillRequest) throws(Rows.Failure) -> Refusal? {
        var sums: [OpenCountLine] = []
        for case (let index, var line) in part.countLines.enumerated() {
            guard try item(line.sku) != nil else { return .itemNotFound(line.sku) }
            if let seen = part.corrections[index] {
                // Other counts have booked this much since the part's book quantity was read.
                let book = Int128(line.book) + Int128(try corrections(line.sku)) - Int128(seen)
                guard book.magnitude <= LedgerLimits.bucketMax else {
                    return .quantityOverflow(line.sku, head.location)
                }
                line.book = Quantity(book)
            }
            let before = try counted(line.sku)
            if let before {
                line.counted += before.total.counted
                line.book = before.total.book
            }
            var damage = before?.damage
            if let entered = part.damaged.first(where: { $0.sku == line.sku }) {
                if damage == nil {
                    damage = OpenCountLine.Damage(counted: 0, book: try ownUnavailable(line.sku))
                }
                damage?.counted += entered.quantity
            }
            guard line.counted <= LedgerLimits.bucketMax,
                damage?.counted ?? 0 <= LedgerLimits.quantityMax
            else { return .quantityOverflow(line.sku, head.location) }
            sums.append(OpenCountLine(total: line, damage: damage))
        }
        for sum in sums { staged.set(.counted(sum), AgentKey(.counted, sum.total.sku.text)) }
        return nil
    }

    /// Returns the damaged units of an item that a count books, or nil if none were entered.
    private mutating func damage(
        of sku: SKU,
        in request: TillRequest
    ) throws(Rows.Failure) -> OpenCountLine.Damage? {
        if request.countStep == .book { return try counted(sku)?.damage }
        guard let entered = request.damaged.first(where: { $0.sku == sku }) else { return nil }
        return OpenCountLine.Damage(counted: entered.quantity, book: try ownUnavailable(sku))
    }

    /// Returns the items whose missing units a count must not put back on sale, because its correction covers them.
    mutating func itemsKeptUnavailable(by request: TillRequest) throws(Rows.Failure) -> [SKU] {
        var items: [SKU] = []
        for line in request.countLines where try damage(of: line.sku, in: request)?.book ?? 0 > 0 {
            items.append(line.sku)
        }
        return items
    }

    /// Returns the change that booking a count makes to the unavailable units of each item.
    mutating func damageFound(by request: TillRequest) throws(Rows.Failure) -> [StockLine] {
        var changes: [StockLine] = []
        for line in request.countLines {
            guard let damage = try damage(of: line.sku, in: request) else { continue }
            let unavailable = try ownUnavailable(line.sku)
            // Some damaged units may have been written off since they were counted.
            let found = max(damage.counted - damage.book, -unavailable)
            // A line beyond the limit would invalidate the fact, and so put the other items' damaged units on sale.
            let change = min(max(found, -LedgerLimits.quantityMax), LedgerLimits.quantityMax)
            if change != 0 {
                changes.append(StockLine(sku: line.sku, location: head.location, quantity: change))
            }
        }
        return changes
    }

    /// Records a count's changes to unavailable units as a separate fact, in the same commit as the count.
    mutating func correctUnavailable(by changes: [StockLine]) throws(Rows.Failure) {
        guard !changes.isEmpty,
            case .accept(let plan) = try plan(
                MarkUnavailable(lines: changes, reason: .countedDamage)
            )
        else { return }
        try recordFact(plan, for: nil)
    }
}

extension TillRequest {
    fileprivate var countLines: [CountLine] {
        if case .count(let count) = command { count.lines } else { [] }
    }
}
