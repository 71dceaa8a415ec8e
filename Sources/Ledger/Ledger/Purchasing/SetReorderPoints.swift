/// Sets the minimum and the maximum of stock levels, from which refills are suggested.
public struct SetReorderPoints: Equatable, Sendable {
    public var points: [ReorderPoint]
    public init(points: [ReorderPoint]) { self.points = points }
}

/// The minimum and the maximum of one item at one location.
public struct ReorderPoint: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The quantity at or below which the level should be refilled.
    public var minimum: Quantity
    /// The quantity up to which the level should be refilled; 0 removes both values.
    public var maximum: Quantity

    public init(sku: SKU, location: LocationID, minimum: Quantity, maximum: Quantity) {
        self.sku = sku
        self.location = location
        self.minimum = minimum
        self.maximum = maximum
    }
}

extension SetReorderPoints: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setReorderPoints }
    static var scope: CommandScope { .batchable }
    package var command: Command { .setReorderPoints(self) }
    var reach: Set<CommandReach>? { Set(points.map { .location($0.location) }) }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) {
        let fits = (1...LedgerLimits.linesMax).contains(points.count)
        validation.require(fits, "points", "must be 1 to \(LedgerLimits.linesMax)")
        guard fits else { return }
        var named: Set<LineName> = []
        for (index, point) in points.enumerated() {
            validation.check(count: point.minimum, "points[\(index)].minimum")
            validation.check(count: point.maximum, "points[\(index)].maximum")
            validation.require(
                point.minimum <= point.maximum,
                "points[\(index)].minimum",
                "must not exceed the maximum"
            )
            validation.require(
                named.insert(LineName(sku: point.sku, location: point.location)).inserted,
                "points[\(index)]",
                "must not repeat an item and location"
            )
        }
    }
}

extension LedgerRules {
    /// Stores the reorder points; for an archived item or a closed location, only removal is allowed.
    static func setReorderPoints<State: LedgerRows>(
        _ command: SetReorderPoints,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        var keys: [LevelKey] = []
        for point in command.points {
            let line = StockLine(sku: point.sku, location: point.location, quantity: 0)
            switch try resolve([line], to: point.maximum == 0 ? .record : .correct, &state) {
            case .refused(let refusal): return .refused(refusal)
            case .merged(let merged): keys.append(merged[0].key)
            }
        }
        for (point, key) in zip(command.points, keys) {
            let limits = ReorderLimits(minimum: point.minimum, maximum: point.maximum)
            try state.setPurchasing(
                point.maximum == 0 ? nil : .reorderLimits(limits),
                key: .reorderLimits(key)
            )
        }
        return .done
    }
}
