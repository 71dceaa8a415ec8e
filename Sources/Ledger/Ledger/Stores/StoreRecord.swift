/// A small row that the ledger keeps about a store's agent, an access grant, a setting or purchasing.
///
/// These rows are only looked up by key, so one type lets the database handle them all in the same way.
public enum StoreRecord: Equatable, Sendable {
    indirect case agent(StoreAgent)
    case closedEpoch(ClosedEpoch)
    case allotment(Allotment)
    /// The chain hash and the fate of a recent fact.
    case fact(hash: FactHash, fate: FactFate)
    indirect case conflict(Conflict)
    indirect case quarantined(QuarantinedFact)
    /// One hash bucket of access grants; like `retention`, this record belongs to no store.
    case access([AccessGrant])
    case retention(Retention)
    indirect case cost(CostRecord)
    /// The time of the last count of a level that found a difference and did not come from the store's agent.
    case lastCount(LogTime)
    case orderPolicy(OrderPolicy)
    indirect case settings(LedgerSettings)
    /// The position of the newest erasure of recipients.
    case lastErasure(Position)
    indirect case purchasing(PurchasingRecord)
    case levelOrders(LevelOrders)
}

/// The key of a `StoreRecord`, ordered so that one store's records of the same kind are adjacent.
public struct StoreRecordKey: Hashable, Comparable, Sendable {
    /// The kinds of record; raw values are stored, so a number must never be reused.
    public enum Kind: UInt8, CaseIterable, Sendable {
        case agent = 1
        case closedEpoch = 2
        case allotment = 3
        case fact = 4
        case oversold = 5
        case negativeOnHand = 6
        case factConflict = 7
        case editConflict = 8
        case fork = 9
        case quarantined = 10
        case access = 11
        case retention = 12
        case lastCount = 13
        case orderPolicy = 14
        case lastErasure = 15
        case purchasingCounter = 16
        case purchasingName = 17
        case supplier = 18
        case supplierItems = 19
        case purchaseOrder = 20
        case openPurchaseOrder = 21
        case expectedDeliveries = 22
        case invoice = 23
        case reorderLimits = 24
        case costTotals = 26
        case levelValue = 27
        case transitValue = 28
        case settings = 29
        case levelOrders = 30
        case orderCosts = 31
        case costSources = 32
        case deliveredUnits = 33
        case lastCosted = 34
    }

    public let kind: Kind
    /// The location's key in the upper 32 bits, and an item's key or an epoch in the lower 32 bits.
    public let place: UInt64
    /// The sequence number of the fact that the record concerns, or 0.
    public let sequence: UInt64
    /// The index of the fact's line that the record concerns, or 0.
    public let line: UInt16

    /// Rebuilds a key from the parts that the database stores.
    public init(kind: Kind, place: UInt64, sequence: UInt64, line: UInt16) {
        self.kind = kind
        self.place = place
        self.sequence = sequence
        self.line = line
    }

    private init(
        _ kind: Kind,
        _ location: LocationKey,
        _ low: UInt32,
        _ sequence: UInt64 = 0,
        line: Int = 0
    ) {
        self.kind = kind
        place = UInt64(location.rawValue) << 32 | UInt64(low)
        self.sequence = sequence
        self.line = UInt16(clamping: line)
    }

    /// Returns the key of the record of a store's agent.
    public static func agent(_ location: LocationKey) -> Self { Self(.agent, location, 0) }
    /// Returns the key of the record of a store's ended epoch.
    public static func closedEpoch(_ location: LocationKey, _ epoch: UInt32) -> Self {
        Self(.closedEpoch, location, epoch)
    }
    /// Returns the key of a store's allotment of an item.
    public static func allotment(_ level: LevelKey) -> Self {
        Self(.allotment, level.location, level.item.rawValue)
    }
    /// Returns the key of the hash and fate of a recent fact.
    public static func fact(_ location: LocationKey, _ epoch: UInt32, _ sequence: UInt64) -> Self {
        Self(.fact, location, epoch, sequence)
    }
    /// Returns the key of the conflict about a level at which more units are promised than exist.
    public static func oversold(_ level: LevelKey) -> Self {
        Self(.oversold, level.location, level.item.rawValue)
    }
    /// Returns the key of the conflict about a level with negative on-hand stock.
    public static func negativeOnHand(_ level: LevelKey) -> Self {
        Self(.negativeOnHand, level.location, level.item.rawValue)
    }
    /// Returns the key of the conflict about one line of a fact.
    public static func factConflict(
        _ location: LocationKey,
        _ epoch: UInt32,
        _ sequence: UInt64,
        line: Int
    ) -> Self {
        Self(.factConflict, location, epoch, sequence, line: line)
    }
    /// Returns the key of the record of when a level was last counted.
    static func lastCount(_ level: LevelKey) -> Self {
        Self(.lastCount, level.location, level.item.rawValue)
    }

    /// Returns the key of the conflict about a count that may already include some of the level's movements.
    ///
    /// It uses the kind `factConflict`, which clients of every release can read. It can't collide with a fact's
    /// conflict, because no fact has sequence number 0.
    package static func countConflict(_ level: LevelKey) -> Self {
        Self(.factConflict, level.location, level.item.rawValue)
    }

    /// Returns the key of the conflict about a price that both the store and the cluster changed.
    public static func editConflict(_ level: LevelKey) -> Self {
        Self(.editConflict, level.location, level.item.rawValue)
    }
    /// Returns the key of the conflict about a store whose chain of facts has forked.
    public static func fork(_ location: LocationKey) -> Self { Self(.fork, location, 0) }
    /// Returns the key of a quarantined fact.
    public static func quarantined(
        _ location: LocationKey,
        _ epoch: UInt32,
        _ sequence: UInt64
    ) -> Self {
        Self(.quarantined, location, epoch, sequence)
    }

    public var location: LocationKey { LocationKey(UInt32(truncatingIfNeeded: place >> 32)) }

    /// Whether the record under this key is a conflict.
    public var isConflict: Bool {
        switch kind {
        case .costTotals, .levelValue, .transitValue, .orderCosts, .costSources, .deliveredUnits,
            .lastCosted:
            false
        case .oversold, .negativeOnHand, .factConflict, .editConflict, .fork: true
        case .agent, .closedEpoch, .allotment, .fact, .quarantined, .access, .retention, .lastCount,
            .orderPolicy, .settings, .lastErasure, .purchasingCounter, .purchasingName, .supplier,
            .supplierItems, .purchaseOrder, .openPurchaseOrder, .expectedDeliveries, .invoice,
            .reorderLimits, .levelOrders:
            false
        }
    }

    /// Orders keys by kind, then by store, and then by the remaining parts.
    public static func < (left: Self, right: Self) -> Bool {
        (left.kind.rawValue, left.place, left.sequence, left.line)
            < (right.kind.rawValue, right.place, right.sequence, right.line)
    }
}

/// Converts a key to and from the public id of a conflict: `kind-place-sequence-line`, in hexadecimal.
extension StoreRecordKey: LosslessStringConvertible {
    public var description: String {
        let rest = [UInt64(kind.rawValue), place, sequence, UInt64(line)]
        return rest.map { String($0, radix: 16) }.joined(separator: "-")
    }

    /// Parses a conflict id, or returns nil unless the text is in exactly the canonical form.
    public init?(_ description: String) {
        let parts = description.split(separator: "-", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt64($0, radix: 16) }
        guard parts.count == 4, numbers.count == 4,
            let kind = UInt8(exactly: numbers[0]).flatMap(Kind.init(rawValue:)),
            let line = UInt16(exactly: numbers[3])
        else { return nil }
        self.init(kind: kind, place: numbers[1], sequence: numbers[2], line: line)
        guard self.description == description else { return nil }
    }
}
