/// Corrects the cost of goods on a purchase order, of a delivery without one, or of an opening cost.
///
/// The difference follows the goods: into the value of those that are on hand or in transit, and into the cost of sales
/// or the shrinkage of the others.
public struct CorrectCost: Equatable, Sendable {
    public var order: PurchaseOrderID?
    /// The sequence number of the journal row of a delivery without an order or of an opening cost, or 0.
    public var entry: UInt64
    public var location: LocationID
    /// The right cost of each item, for any quantity of it; the cost applies to all units that came.
    public var lines: [PurchaseLine]
    public var currency: String

    public init(
        order: PurchaseOrderID? = nil,
        entry: UInt64 = 0,
        location: LocationID,
        lines: [PurchaseLine],
        currency: String
    ) {
        self.order = order
        self.entry = entry
        self.location = location
        self.lines = lines
        self.currency = currency
    }
}

extension CorrectCost: LedgerCommand {
    static var journalKind: JournalRow.Kind { .correctCost }
    static var scope: CommandScope { .batchable }
    package var command: Command { .correctCost(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote {
        JournalNote(
            reason: Reference.costCorrection.naming(entry),
            document: order.map(Reference.init(to:))
        )
    }

    func validate(_ validation: inout Validation) {
        validation.check(order: order, entry: entry)
        validation.check(purchases: lines)
        validation.check(costCurrency: currency)
        for (index, line) in lines.prefix(LedgerLimits.linesMax).enumerated() {
            validation.require(line.cost != nil, "lines[\(index)].cost", "is required")
        }
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.order), .init(2, \.entry, default: 0), .init(3, \.lines, default: []),
        .init(4, \.currency, default: ""),
    ]

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: location) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(location: try cursor.identifier(bytes), lines: [], currency: "")
    }
}

extension LedgerRules {
    static func correctCost<State: LedgerRows>(
        _ command: CorrectCost,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if let refusal = try refusal(ofCostIn: command.currency, field: "currency", &state) {
            return .refused(refusal)
        }
        let named = command.lines.map {
            StockLine(sku: $0.sku, location: command.location, quantity: 0)
        }
        let levels: [MergedLine]
        switch try resolve(named, to: .record, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): levels = merged
        }
        guard levels.count == named.count else {
            return .refused(.malformed("lines", "must not name an item twice"))
        }
        guard let id = command.order else { return try correct(command, levels, &state, &pending) }
        guard let before = try state.purchaseOrder(id), before.location == command.location else {
            return .refused(.purchaseOrderNotFound(id))
        }
        guard before.currency == command.currency else {
            return .refused(.malformed("currency", "must be \(before.currency), as in \(id)"))
        }
        var order = before
        var costs = try state.costs(of: before)
        let indices = order.lineIndices(of: command.lines.map(\.sku))
        for (number, (line, index)) in zip(command.lines, indices).enumerated() {
            let old = order.lines[index]
            guard max(old.ordered, old.kept) > old.invoiced else {
                let cause =
                    old.invoiced > 0
                    ? "has the cost of its invoice; take the invoice back and book it again"
                    : "is not on \(id)"
                return .refused(.malformed("lines[\(number)]", cause))
            }
            if old.ordered > 0 {
                order.lines[index].price(like: line)
            } else {
                costs.assume(line.rate, for: levels[number].key.item)
            }
        }
        return try save(order, replacing: before, costs: costs, origin, &state, &pending, &changes)
    }

    /// Corrects a delivery without an order, or an opening cost.
    private static func correct<State: LedgerRows>(
        _ command: CorrectCost,
        _ levels: [MergedLine],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        guard let delivery = try state.delivery(command.entry, at: command.location) else {
            return .refused(.deliveryNotFound(command.entry))
        }
        var corrected: [DeliveredUnits] = []
        for (index, (line, level)) in zip(command.lines, levels).enumerated() {
            guard var goods = try state.delivered(by: delivery, to: level.key) else {
                return .refused(.deliveryNotFound(command.entry))
            }
            if let refusal = goods.adoption(of: level.sku) { return .refused(refusal) }
            guard goods.units > 0 else {
                let cause =
                    "has no units that entry \(command.entry) brought and that are still booked"
                return .refused(.malformed("lines[\(index)]", cause))
            }
            let before = goods.cost
            goods.cost = line.rate.scaled(to: goods.units)
            pending.correct(.entry(command.entry), at: level.key, from: before, to: goods.cost)
            corrected.append(goods)
        }
        try fixCostCurrency(command.currency, &state)
        for (level, goods) in zip(levels, corrected) {
            state.setDelivered(goods, by: command.entry, to: level.key)
        }
        pending.document = delivery.document
        if delivery.kind == .setOpeningCost {
            pending.reason = Reference.openingCostCorrection.naming(command.entry)
        }
        return .levels(
            try levels.map { line throws(State.Failure) in line.view(try state.level(line.key)) }
        )
    }
}

extension PurchaseLine {
    fileprivate var rate: CostedUnits { CostedUnits(units: quantity, amount: cost ?? 0) }
}
