/// The units that a delivery without an order brought to one level, or that an opening cost valued there.
///
/// The journal row says what they were at first. A record exists only once they were reversed or corrected.
public struct DeliveredUnits: Equatable, Sendable {
    package var units: Quantity = 0
    /// The costed units among them.
    package var cost = CostedUnits()
    /// The purchase order that an invoice has made for the units, under which they are booked since.
    var order: PurchaseOrderID?

    /// Returns the refusal that names the order, if the units belong to one.
    func adoption(of sku: SKU) -> Refusal? {
        order.map {
            .malformed(
                "entry",
                "has given its \(sku) to purchase order \($0) with an invoice; reverse, return or correct the goods of \($0) instead"
            )
        }
    }
}

extension DeliveredUnits {
    /// Creates the units as a journal row first booked them.
    package init(_ row: JournalRow, at level: LevelKey) {
        let cost = row.values.first { $0.key == level }?.flow ?? CostedUnits()
        self.init(units: row.movements.first { $0.key == level }?.onHand ?? cost.units, cost: cost)
    }
}

extension DeliveredUnits: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.units, default: 0), .init(2, \.cost, default: CostedUnits()),
        .init(3, \.order),
    ]
}

extension StoreRecordKey {
    package static func delivered(by entry: UInt64, to level: LevelKey) -> Self {
        Self(kind: .deliveredUnits, place: level.rawValue, sequence: entry, line: 0)
    }
}

extension LedgerRows {
    /// Returns the row of a delivery without an order or of an opening cost, if it concerns the location.
    mutating func delivery(
        _ sequence: UInt64,
        at location: LocationID
    ) throws(Failure) -> JournalRow? {
        // Nodes differ in which rows they still have from before the horizon.
        guard sequence <= header.journalSequence, let place = try locationKey(location),
            let row = try journalRow(sequence), row.logTime >= (try retention().horizon),
            row.kind == .receive || row.kind == .setOpeningCost
        else { return nil }
        let keys = row.movements.map(\.key) + row.values.map(\.key)
        return keys.contains { $0.location == place } ? row : nil
    }

    /// Returns what remains booked of a row's units, or nil if they were counted in another unit than today's.
    mutating func delivered(
        by row: JournalRow,
        to level: LevelKey
    ) throws(Failure) -> DeliveredUnits? {
        guard try item(level.item)?.unitChangedAt ?? 0 < row.sequence else { return nil }
        if case .cost(.delivered(let goods))? = try storeRecord(
            .delivered(by: row.sequence, to: level)
        ) {
            return goods
        }
        return DeliveredUnits(row, at: level)
    }

    mutating func setDelivered(_ goods: DeliveredUnits, by entry: UInt64, to level: LevelKey) {
        setStoreRecord(.cost(.delivered(goods)), key: .delivered(by: entry, to: level))
    }
}

extension Validation {
    mutating func check(order: PurchaseOrderID?, entry: UInt64) {
        require(order != nil || entry > 0, "order", "is required unless entry is given")
        require(order == nil || entry == 0, "entry", "must not be combined with order")
    }
}

/// The reason codes of corrections, to which a colon and the sequence number of the original row may be added.
extension Reference {
    public static let reversal = Reference(unchecked: "REVERSAL")
    public static let supplierReturn = Reference(unchecked: "SUPPLIER_RETURN")
    public static let costCorrection = Reference(unchecked: "COST_CORRECTION")
    public static let openingCostCorrection = Reference(unchecked: "OPENING_COST_CORRECTION")

    package func naming(_ entry: UInt64) -> Reference {
        entry == 0 ? self : Reference(unchecked: "\(text):\(entry)")
    }

    /// Whether this is the reason code, with or without a sequence number.
    package func isCode(_ code: Reference) -> Bool {
        text.prefix { $0 != ":" } == code.text
    }
}
