/// What a journal row did to the value of one stock level.
///
/// Invariant: `after.total − before.total = flow.amount + difference`.
package struct ValueChange: Equatable, Sendable {
    package var key: LevelKey
    package var before: StockValue
    package var after: StockValue
    /// The costed units that entered the level, or with negative numbers left it; see ``JournalRow/valueFlow``.
    package var flow = CostedUnits()
    /// The change of value that no movement of goods explains, which comes from negative stock or a revaluation.
    package var difference: Int64 = 0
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
        case .receive, .receivePurchase: .purchase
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
}

extension StoreRecordKey {
    package static let costTotals = Self(kind: .costTotals, place: 0, sequence: 0, line: 0)

    package static func levelValue(_ level: LevelKey) -> Self {
        Self(kind: .levelValue, place: level.rawValue, sequence: 0, line: 0)
    }

    /// Returns the key of a transfer's goods in transit; two transfers whose ids have the same hash share their value.
    static func transitValue(_ transfer: TransferID, to level: LevelKey) -> Self {
        var hash = MixHash()
        hash.add(Array(transfer.text.utf8).span.bytes)
        return Self(kind: .transitValue, place: level.rawValue, sequence: hash.value >> 1, line: 0)
    }
}

extension LedgerRows {
    mutating func costTotals() throws(Failure) -> CostTotals? {
        guard case .cost(.totals(let totals))? = try storeRecord(.costTotals) else { return nil }
        return totals
    }

    /// Returns the currency of all costs, or nil until the first cost is booked.
    package mutating func costCurrency() throws(Failure) -> String? { try costTotals()?.currency }

    package mutating func levelValue(_ key: LevelKey) throws(Failure) -> LevelValue? {
        guard case .cost(.level(let level))? = try storeRecord(.levelValue(key)) else { return nil }
        return level
    }
}
