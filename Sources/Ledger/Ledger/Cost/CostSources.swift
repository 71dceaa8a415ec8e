/// Names the delivery from which costed units came.
package enum CostSource: Hashable, Sendable {
    /// All deliveries of a purchase order.
    case order(PurchaseOrderID)
    /// The journal row of a delivery without an order, or of an opening cost.
    case entry(UInt64)
}

/// The goods that a source brought to one location; one journal row can bring an item to several, each at its own cost.
struct CostOrigin: Equatable, Sendable {
    var source = CostSource.entry(0)
    var location = LocationKey(0)
}

/// The recent deliveries that are mixed in a level's average cost, by which a correction follows its goods.
///
/// A sale takes the same fraction of every delivery, so it changes no share and never reads this record. The numbers
/// are only weights for dividing an amount, and IEEE 754 gives the same result for them on every node.
public struct CostSources: Equatable, Sendable {
    struct Part: Equatable, Sendable {
        var origin = CostOrigin()
        /// The fraction of the costed units on hand, or in one transfer, that came from the source.
        var share = 0.0
        /// The source's units that were sent to the level and not passed on, whether they are there or gone.
        var units = 0.0
        /// Those of the units that became shrinkage.
        var lost = 0.0
    }

    /// The shares of the goods that one transfer is bringing.
    struct Transit: Equatable, Sendable {
        /// The `sequence` of the key of the transfer's value.
        var transfer: UInt64 = 0
        var parts: [Part] = []
    }

    /// The number of deliveries that a level follows, which bounds the record at about 250 bytes.
    static let partsMax = 8

    /// The deliveries, oldest first.
    var parts: [Part] = []
    var transits: [Transit] = []
    /// The average that the level had when it was last empty, which returns if all its goods are reversed.
    var formerAverage: CostedUnits?
    /// The latest corrections of sold units, oldest first.
    var revisions: [CostRevision] = []
    /// The units that were sold without a cost and have got one since, at which they come back.
    var soldUncosted = CostedUnits()

    package var sources: [CostSource] { parts.map(\.origin.source) }

    /// Returns units that the level has sold at their present cost.
    func revise(_ sold: CostedUnits) -> CostedUnits { revisions.reduce(sold) { $1.revise($0) } }

    /// Counts a fraction of one source's units, on hand and in transit, as units with the shares of `other`.
    mutating func replace(_ fraction: Double, of origin: CostOrigin, with other: [Part]) {
        parts.replace(fraction, of: origin, with: other)
        for index in transits.indices {
            transits[index].parts.replace(fraction, of: origin, with: other)
        }
    }

    subscript(transit transfer: UInt64) -> [Part] {
        get { transits.first { $0.transfer == transfer }?.parts ?? [] }
        set {
            transits.removeAll { $0.transfer == transfer }
            guard !newValue.isEmpty else { return }
            transits.append(Transit(transfer: transfer, parts: newValue.suffix(Self.partsMax)))
        }
    }
}

extension [CostSources.Part] {
    subscript(origin: CostOrigin) -> Element {
        get { first { $0.origin == origin } ?? Element(origin: origin) }
        set {
            if let index = firstIndex(where: { $0.origin == origin }) {
                self[index] = newValue
            } else {
                append(newValue)
            }
        }
    }

    /// Mixes `units` with the shares of `other` into `present` units.
    mutating func mix(_ other: Self, units: Quantity, into present: Quantity) {
        guard units > 0 else { return }
        let weight = Double(units) / Double(units + Swift.max(0, present))
        for index in indices { self[index].share *= 1 - weight }
        for part in other where part.share > 0 { self[part.origin].share += part.share * weight }
    }

    /// Adds the units that a change has brought to the level, which have the shares of `other`.
    mutating func take(_ other: Self, with change: ValueChange) {
        mix(other, units: change.flow.units, into: change.before.units)
        count(other, sent: change.flow.units)
    }

    /// Counts the units of one source as those of another.
    mutating func join(_ old: CostOrigin, into new: CostOrigin) {
        guard let index = firstIndex(where: { $0.origin == old }) else { return }
        let part = remove(at: index)
        self[new].share += part.share
        self[new].units += part.units
        self[new].lost += part.lost
    }

    /// Counts a fraction of one source's units as units with the shares of `other`.
    mutating func replace(_ fraction: Double, of origin: CostOrigin, with other: Self) {
        guard let old = first(where: { $0.origin == origin }) else { return }
        for part in [Element(origin: origin, share: -1)] + other where part.share != 0 {
            let weight = fraction * part.share
            self[part.origin].share += weight * old.share
            self[part.origin].units += weight * old.units
            self[part.origin].lost += weight * old.lost
        }
    }

    /// Records that units have gone to another level, and returns their shares.
    mutating func pass(on units: Quantity) -> Self {
        count(self, sent: -units)
        return self
    }

    /// Counts units, whose number may be negative and which have the shares of `other`, as sent to the level or as lost there.
    mutating func count(_ other: Self, sent: Quantity = 0, lost: Quantity = 0) {
        for part in other where part.share > 0 && sent | lost != 0 {
            self[part.origin].units += part.share * Double(sent)
            self[part.origin].lost += part.share * Double(lost)
        }
    }
}

extension StoreRecordKey {
    package static func costSources(_ level: LevelKey) -> Self {
        Self(kind: .costSources, place: level.rawValue, sequence: 0, line: 0)
    }

    fileprivate static func lastCosted(_ item: ItemKey) -> Self {
        Self(kind: .lastCosted, place: UInt64(item.rawValue), sequence: 0, line: 0)
    }
}

extension LedgerRows {
    mutating func costSources(_ level: LevelKey) throws(Failure) -> CostSources {
        guard case .cost(.sources(let sources))? = try storeRecord(.costSources(level)) else {
            return CostSources()
        }
        return sources
    }

    /// Lets `body` change a level's sources, and stores the newest of them.
    @discardableResult
    mutating func editSources<Result>(
        _ level: LevelKey,
        _ body: (inout CostSources) -> Result
    ) throws(Failure) -> Result {
        let before = try costSources(level)
        var sources = before
        let result = body(&sources)
        sources.parts = sources.parts.suffix(CostSources.partsMax)
        if !sources.revisions.isEmpty, let average = try levelValue(level)?.average {
            sources.revisions = sources.revisions.filter { !$0.covers(average) }
                .suffix(CostRevision.countMax)
        }
        if sources != before {
            let record: StoreRecord? = sources == CostSources() ? nil : .cost(.sources(sources))
            setStoreRecord(record, key: .costSources(level))
        }
        return result
    }

    /// The levels of an item at all locations.
    func levels(of item: ItemKey) -> [LevelKey] {
        stride(from: 1, through: header.lastLocationKey, by: 1).map {
            LevelKey(location: LocationKey($0), item: item)
        }
    }

    /// Returns the level's average cost, or else that of the level at which the item last got a cost.
    mutating func lastKnownCost(at level: LevelKey) throws(Failure) -> CostedUnits? {
        guard try costTotals() != nil else { return nil }
        if let own = try levelValue(level)?.average?.ifKnown { return own }
        if case .cost(.lastCosted(let location))? = try storeRecord(.lastCosted(level.item)) {
            guard location.rawValue > 0 else { return nil }
            let last = try levelValue(LevelKey(location: location, item: level.item))
            if let cost = last?.average?.ifKnown { return cost }
        }
        // The item's costs are from release 0.3.0, or the last one was reversed.
        for other in levels(of: level.item) {
            if let cost = try levelValue(other)?.average?.ifKnown { return cost }
        }
        return nil
    }

    /// Whether any item has a last known cost, which an empty level keeps although it has no value.
    mutating func knowsAnyCost() throws(Failure) -> Bool {
        for item in stride(from: 1, through: header.lastItemKey, by: 1).map({ ItemKey($0) }) {
            guard case .cost(.lastCosted(let location))? = try storeRecord(.lastCosted(item)),
                location.rawValue > 0
            else { continue }
            if try lastKnownCost(at: LevelKey(location: location, item: item)) != nil {
                return true
            }
        }
        return false
    }

    /// Records where ``lastKnownCost(at:)`` finds an item's cost; the location 0 says that it has none.
    mutating func noteLastCost(at level: LevelKey, isStated: Bool) throws(Failure) {
        let key = StoreRecordKey.lastCosted(level.item)
        let before = try storeRecord(key)
        let isKnown = try levelValue(level)?.average?.ifKnown != nil
        let record = StoreRecord.cost(.lastCosted(isKnown ? level.location : LocationKey(0)))
        // Only a cost that somebody has stated replaces an earlier one, and free goods say nothing about other levels.
        guard isStated ? isKnown : before == nil, record != before else { return }
        setStoreRecord(record, key: key)
    }

    /// Drops the record that an item has no cost, which no longer holds once any of its levels has an average.
    mutating func forgetLackOfCost(of item: ItemKey) throws(Failure) {
        let key = StoreRecordKey.lastCosted(item)
        guard try storeRecord(key) == .cost(.lastCosted(LocationKey(0))) else { return }
        setStoreRecord(nil, key: key)
    }
}
