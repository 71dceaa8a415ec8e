package import Ledger

/// Restates an item's past quantities in its present steps, so that 12 pieces don't read as 0.012 kg.
struct UnitHistory {
    private let changes: [UnitChange]
    private let measure: Measure

    init(_ changes: [UnitChange], to measure: Measure) {
        self.changes = changes
        self.measure = measure
    }

    init(of item: Item?) { self.init(item?.unitChanges ?? [], to: item?.measure ?? .piece) }

    /// Restates a level as it was after the journal row `sequence`.
    func restated(_ level: StockLevel, after sequence: UInt64) -> StockLevel {
        guard let scale = scale(after: sequence) else { return level }
        var level = level
        for quantity in [
            \StockLevel.onHand, \.reserved, \.allotted, \.unavailable, \.incoming, \.safetyStock,
            \.backorderLimit,
        ] {
            level[keyPath: quantity] = scale(level[keyPath: quantity])
        }
        return level
    }

    /// Restates a movement of the journal row `sequence`; a change of unit then moves nothing.
    func restated(_ movement: Movement, in sequence: UInt64) -> Movement {
        var result = Movement(key: movement.key, after: restated(movement.after, after: sequence))
        guard !changes.contains(where: { $0.sequence == sequence }) else { return result }
        let scale = scale(after: sequence) ?? { $0 }
        for bucket in [\Movement.onHand, \.reserved, \.allotted, \.unavailable, \.incoming] {
            result[keyPath: bucket] = scale(movement[keyPath: bucket])
        }
        return result
    }

    /// Returns the conversion to the nearest present step, or nil if the unit hasn't changed since the row.
    private func scale(after sequence: UInt64) -> ((Quantity) -> Quantity)? {
        guard let next = changes.first(where: { $0.sequence > sequence }) else { return nil }
        let former = Measure(unit: measure.unit, decimals: Int(next.formerDecimals))
        return { [measure] in former.total(of: $0, at: measure.one) }
    }
}

extension HistoryEntry {
    /// Returns the entry with its movements and levels in the present steps of their items.
    package func inPresentUnits(_ renames: Renames, measure: (SKU) -> Measure) -> HistoryEntry {
        func history(_ sku: SKU) -> UnitHistory {
            UnitHistory(renames.unitChanges(of: sku), to: measure(sku))
        }
        func restated(_ views: [LevelView]) -> [LevelView] {
            views.map {
                let level = history($0.sku).restated($0.level, after: row.sequence)
                return LevelView(sku: $0.sku, location: $0.location, level: level)
            }
        }
        var entry = self
        for (index, named) in movements.enumerated() {
            let movement = history(named.sku).restated(named.movement, in: row.sequence)
            (entry.movements[index].movement, entry.row.movements[index]) = (movement, movement)
        }
        entry.row.replaceOutcome {
            switch $0 {
            case .levels(let views): .levels(restated(views))
            case .counted(let applied, let outdated):
                .counted(applied: restated(applied), outdated: restated(outdated))
            default: $0
            }
        }
        return entry
    }
}
