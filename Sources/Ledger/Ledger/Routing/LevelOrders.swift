/// What the ledger remembers about orders at one stock level, besides the level's own quantities.
public struct LevelOrders: Equatable, Sendable {
    /// The units that undecided requests want, which later requests and new allotments must leave.
    package var requested: Quantity = 0
    /// The part of the level's unavailable units that is off sale until it is counted, because goods were not found.
    package var missing: Quantity = 0
    /// The orders that got units here after their creation, newest first, which ``PromiseSearch`` doesn't find.
    var movedIn: [ReservationID] = []
    /// Whether a hold has had only waiting units here, which no movement shows.
    var wasAwaited = false

    static let movedInMax = 64
}

extension LevelOrders: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.requested, default: 0), .init(2, \.missing, default: 0),
        .init(3, \.movedIn, default: []), .init(4, flag: \.wasAwaited),
    ]
}

extension StoreRecordKey {
    package static func levelOrders(_ level: LevelKey) -> Self {
        Self(kind: .levelOrders, place: level.rawValue, sequence: 0, line: 0)
    }
}

extension LedgerRows {
    package mutating func levelOrders(_ key: LevelKey) throws(Failure) -> LevelOrders {
        guard case .levelOrders(let found)? = try storeRecord(.levelOrders(key)) else {
            return LevelOrders()
        }
        return found
    }

    mutating func changeLevelOrders(
        _ key: LevelKey,
        _ change: (inout LevelOrders) -> Void
    ) throws(Failure) {
        let before = try levelOrders(key)
        var after = before
        change(&after)
        guard after != before else { return }
        setStoreRecord(after == LevelOrders() ? nil : .levelOrders(after), key: .levelOrders(key))
    }
}
