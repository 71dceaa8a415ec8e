/// Gives a cost to the uncosted units of stock levels, or corrects the cost of all their units.
///
/// A level whose units all have a cost is left as it is, so repeating the command is harmless.
public struct SetOpeningCost: Equatable, Sendable {
    public struct Line: Equatable, Sendable {
        public var sku: SKU
        public var location: LocationID
        /// The cost of `per` whole units.
        public var cost: Money
        /// The number of whole units that `cost` buys, which allows a unit cost with a fraction of a cent.
        public var per: Quantity

        public init(sku: SKU, location: LocationID, cost: Money, per: Quantity = 1) {
            self.sku = sku
            self.location = location
            self.cost = cost
            self.per = per
        }
    }

    public var lines: [Line]
    /// Whether units that have a cost get the new one too, which books a difference.
    public var revalues: Bool
    /// A reference to a related document in another system.
    public var document: Reference?

    public init(lines: [Line], revalues: Bool = false, document: Reference? = nil) {
        self.lines = lines
        self.revalues = revalues
        self.document = document
    }
}

extension SetOpeningCost: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setOpeningCost }
    static var scope: CommandScope { .batchable }
    package var command: Command { .setOpeningCost(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: document) }

    func validate(_ validation: inout Validation) {
        validation.require(!lines.isEmpty, "lines", "must not be empty")
        guard validation.fits(lines) else { return }
        validation.check(costs: lines.map(\.cost))
        var named: Set<LineName> = []
        for (index, line) in lines.enumerated() {
            validation.require(
                (1...LedgerLimits.quantityMax).contains(line.per),
                "lines[\(index)].per",
                "must be 1 to \(LedgerLimits.quantityMax)"
            )
            validation.require(
                named.insert(LineName(sku: line.sku, location: line.location)).inserted,
                "lines[\(index)]",
                "must not repeat the item and location of an earlier line"
            )
        }
    }
}

extension Validation {
    /// Validates the costs of a command's lines, which must have one currency.
    mutating func check(costs: [Money?]) {
        var currency: String?
        for case (let index, let cost?) in costs.enumerated() {
            check(price: cost, "lines[\(index)].cost")
            require(
                cost.currency == currency ?? cost.currency,
                "lines[\(index)].cost.currency",
                "must be the same in all lines"
            )
            currency = currency ?? cost.currency
        }
    }
}

extension LedgerRules {
    /// Chooses the levels that get a cost, and returns them.
    static func setOpeningCost<State: LedgerRows>(
        _ command: SetOpeningCost,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        if let refusal = try refusal(ofCosts: command.lines.map(\.cost), &state) {
            return .refused(refusal)
        }
        let named = command.lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: 0) }
        let levels: [MergedLine]
        switch try resolve(named, to: .correct, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): levels = merged
        }
        var views: [LevelView] = []
        for (line, key) in zip(command.lines, levels.map(\.key)) {
            let level = try state.level(key)
            let value = try state.levelValue(key) ?? LevelValue()
            let isFollowed = origin.featureVersion >= .fourthRelease
            // A cost of 0 usually came from a file in which nobody had entered one.
            let wasUnknown = isFollowed && value.average?.amount == 0 && line.cost.amount > 0
            let revalues = command.revalues || wasUnknown
            guard revalues || value.lacksCost(onHand: level.onHand) else { continue }
            let units = state.measure(of: line.sku).steps(wholeUnits: line.per)
            pending.costs.append(
                CostInput(
                    key: key,
                    lot: CostedUnits(units: units, amount: line.cost.amount),
                    currency: line.cost.currency,
                    revalues: revalues,
                    source: isFollowed ? .entry(0) : nil
                )
            )
            views.append(LevelView(sku: line.sku, location: line.location, level: level))
        }
        return .levels(views)
    }

    /// Passes on the costs of a delivery's lines, or returns the refusal of their currency.
    ///
    /// A fact with costs in another currency is booked without them, and opens a conflict.
    static func purchase<State: LedgerRows>(
        _ command: Receive,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let refusal = try refusal(ofCosts: command.costs, &state)
        if command.costs.isEmpty, try state.costTotals() == nil { return nil }
        for (index, line) in command.lines.enumerated() {
            let key = try levelKey(line.sku, line.location, &state)
            let cost = command.costs.isEmpty || refusal != nil ? nil : command.costs[index]
            if origin.featureVersion >= .fourthRelease {
                var lot = cost.map { CostedUnits(units: line.quantity, amount: $0.amount) }
                if lot == nil { lot = try state.lastKnownCost(at: key)?.scaled(to: line.quantity) }
                pending.deliver(
                    lot ?? CostedUnits(),
                    from: .entry(0),
                    to: key,
                    currency: cost?.currency
                )
            } else if let cost {
                pending.purchase(line.quantity, at: key, costing: cost)
            }
        }
        guard pending.isFact else { return refusal }
        if origin.featureVersion >= .fourthRelease { pending.mismatch = refusal?.reason }
        return nil
    }

    private static func refusal<State: LedgerRows>(
        ofCosts costs: [Money?],
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        for case (let index, let cost?) in costs.enumerated() {
            let field = "lines[\(index)].cost.currency"
            return try refusal(ofCostIn: cost.currency, field: field, &state)
        }
        return nil
    }
}
