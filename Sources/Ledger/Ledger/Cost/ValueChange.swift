/// What a journal row did to the value of one stock level.
///
/// Invariant: `after.total − before.total = flow.amount + difference + sales + losses + opening`.
package struct ValueChange: Equatable, Sendable {
    package var key: LevelKey
    package var before: StockValue
    package var after: StockValue
    /// The costed units that entered the level, or with negative numbers left it; see ``JournalRow/valueFlow``.
    package var flow = CostedUnits()
    /// The change of value that no movement of goods explains, which comes from negative stock or a revaluation.
    package var difference: Int64 = 0
    /// The part of a correction that belongs to units that were sold, which is negative if it raises their cost.
    package var sales: Int64 = 0
    /// The same for units that became shrinkage.
    package var losses: Int64 = 0
    /// The opening cost that the delivery's own cost has replaced, which is negative.
    package var opening: Int64 = 0
    /// The part of `sales` that gives sold units their first cost.
    package var costedSales = CostedSales()

    /// Whether the change has any of the parts that only corrections have.
    var hasCorrections: Bool { sales | losses | opening != 0 || costedSales != CostedSales() }
}

/// The reason why value enters or leaves a stock level.
package enum ValueFlow: Int, CaseIterable, Sendable {
    case opening
    case purchase
    case sale
    case customerReturn
    /// A transfer is shipped or cancelled; goods in transit belong to their destination.
    case transfer
    case writeOff
    /// A count or a correction finds more or less than the ledger has.
    case adjustment
    case lossInTransit
}

extension JournalRow {
    /// The reason for the flows in the row's ``values``.
    package var valueFlow: ValueFlow {
        switch kind {
        case .setOpeningCost: .opening
        case .correctCost where reason?.isCode(.openingCostCorrection) == true: .opening
        case .receive, .receivePurchase, .reverseDelivery, .correctCost, .bookInvoice,
            .takeBackInvoice, .updatePurchaseOrder:
            .purchase
        case .sell, .fulfill: .sale
        case .returnGoods: .customerReturn
        case .shipTransfer, .cancelTransfer, .moveOrder, .decideOrder: .transfer
        case .receiveTransfer: .lossInTransit
        case .writeOff: .writeOff
        default: unmatchedTrade ?? .adjustment
        }
    }

    /// The flow of a sale or a return that a store reported, but that had to be booked as an adjustment.
    private var unmatchedTrade: ValueFlow? {
        let isInbound = movements.contains { $0.onHand > 0 }
        if isTillTrade { return isInbound ? .customerReturn : .sale }
        return isInbound && isSourceReturn ? .customerReturn : nil
    }
}

/// The ledger's cost currency and the sums of all its flows of value, which exist from the first cost on.
///
/// The sums let verification check the stock's value after old journal rows are gone. They wrap around on overflow.
public struct CostTotals: Equatable, Sendable {
    package var currency: String
    /// The sum of each ``ValueFlow``, in the order of its cases.
    var flows = [Int64](repeating: 0, count: ValueFlow.allCases.count)
    var differences: Int64 = 0

    /// The value that all stock must have.
    var balance: Int64 { flows.reduce(differences, &+) }

    mutating func add(_ row: JournalRow) {
        let flow = row.valueFlow.rawValue
        for change in row.values {
            flows[flow] &+= change.flow.amount
            flows[ValueFlow.sale.rawValue] &+= change.sales
            flows[ValueFlow.adjustment.rawValue] &+= change.losses
            flows[ValueFlow.opening.rawValue] &+= change.opening
            differences &+= change.difference
        }
    }
}

/// A record that the ledger keeps about costs.
public enum CostRecord: Equatable, Sendable {
    case totals(CostTotals)
    case level(LevelValue)
    /// The number and the value of the costed units that one transfer has in transit to one level.
    case transit(units: Quantity, amount: Int64)
    case sources(CostSources)
    case delivered(DeliveredUnits)
    /// The location at which an item last got a cost, or 0 if it has none.
    case lastCosted(LocationKey)
}

extension StoreRecordKey {
    package static let costTotals = Self(kind: .costTotals, place: 0, sequence: 0, line: 0)

    package static func levelValue(_ level: LevelKey) -> Self {
        Self(kind: .levelValue, place: level.rawValue, sequence: 0, line: 0)
    }

    /// Returns the key of a transfer's goods in transit; two transfers whose ids have the same hash share their value.
    package static func transitValue(_ transfer: TransferID, to level: LevelKey) -> Self {
        var hash = MixHash()
        hash.add(Array(transfer.text.utf8).span.bytes)
        return transitValue(hash.value >> 1, to: level)
    }

    static func transitValue(_ hash: UInt64, to level: LevelKey) -> Self {
        Self(kind: .transitValue, place: level.rawValue, sequence: hash, line: 0)
    }
}

extension LedgerRows {
    mutating func costTotals() throws(Failure) -> CostTotals? {
        guard case .cost(.totals(let totals))? = try storeRecord(.costTotals) else { return nil }
        return totals
    }

    /// Returns the currency of all costs: that of the first one, or until then the ledger's setting, if there is one.
    package mutating func costCurrency() throws(Failure) -> String? {
        if let totals = try costTotals() { return totals.currency }
        let currency = try settings().currency
        return currency.isEmpty ? nil : currency
    }

    mutating func transit(_ key: StoreRecordKey) throws(Failure) -> CostedUnits {
        guard case .cost(.transit(let units, let amount))? = try storeRecord(key) else {
            return CostedUnits()
        }
        return CostedUnits(units: units, amount: amount)
    }

    mutating func setTransit(_ lot: CostedUnits, key: StoreRecordKey) throws(Failure) {
        guard try storeRecord(key) != nil || lot.units > 0 else { return }
        setStoreRecord(
            lot.units > 0 ? .cost(.transit(units: lot.units, amount: lot.amount)) : nil,
            key: key
        )
    }

    package mutating func levelValue(_ key: LevelKey) throws(Failure) -> LevelValue? {
        guard case .cost(.level(let level))? = try storeRecord(.levelValue(key)) else { return nil }
        return level
    }
}
