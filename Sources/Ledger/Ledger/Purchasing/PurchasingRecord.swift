/// A stored row about suppliers, purchase orders, invoices or reorder points.
///
/// Suppliers, orders and invoices are stored under numbers that count from 1. None of them is ever deleted.
public enum PurchasingRecord: Equatable, Sendable {
    /// The last number that was given to a supplier, an order or an invoice.
    case counter(UInt32)
    /// An entry of the index that finds a number by a ``PurchasingName``.
    case name(String, number: UInt32)
    case supplier(Supplier)
    /// The ways in which one supplier sells one item, newest first.
    case supplierItems([SupplierItem])
    case order(PurchaseOrder)
    /// Marks an order as open, so that open orders are listed without reading the others.
    case openOrder
    /// The expected orders that have open units of one level, sorted by number.
    case deliveries([ExpectedDelivery])
    case invoice(Invoice)
    case reorderLimits(ReorderLimits)
    case orderCosts(OrderCosts)

    /// The kind of key under which the record is stored.
    package var kind: StoreRecordKey.Kind {
        switch self {
        case .counter: .purchasingCounter
        case .name: .purchasingName
        case .supplier: .supplier
        case .supplierItems: .supplierItems
        case .order: .purchaseOrder
        case .openOrder: .openPurchaseOrder
        case .deliveries: .expectedDeliveries
        case .invoice: .invoice
        case .reorderLimits: .reorderLimits
        case .orderCosts: .orderCosts
        }
    }
}

/// The day on which a purchase order should arrive.
public struct ExpectedDelivery: Equatable, Sendable {
    public var order: PurchaseOrderID
    public var date: CalendarDate
    public init(order: PurchaseOrderID, date: CalendarDate) {
        self.order = order
        self.date = date
    }
}

/// The quantity at or below which a level should be refilled, and the quantity up to which.
public struct ReorderLimits: Equatable, Sendable {
    public var minimum: Quantity
    public var maximum: Quantity
    public init(minimum: Quantity, maximum: Quantity) {
        self.minimum = minimum
        self.maximum = maximum
    }
}

/// A text by which a number is found.
///
/// The index is a hash table: a name is stored under its hash, with the first `sequence` that no other name has taken.
/// Entries are never deleted, so a search ends at the first missing key. A tax id or a code may have been changed
/// since it was entered, so the caller must check the record that it finds.
package enum PurchasingName {
    /// Finds a supplier's number.
    case supplier(SupplierID)
    /// Finds the number of the last supplier with this tax id.
    case taxID(String)
    /// Finds the number of the last invoice that was booked with this key.
    case invoice(InvoiceKey)
    /// Finds the key of the last item with this code at the supplier with this number.
    case code(String, supplier: UInt32)

    var text: String {
        switch self {
        case .supplier(let id): "s\(id)"
        case .taxID(let id): "t\(id)"
        case .invoice(let key): "i\(key)"
        case .code(let code, let supplier): "c\(supplier) \(code)"
        }
    }

    /// Returns the name's number if it has one, and the key at which it is or would be stored.
    package func find<Failure>(
        _ read: (StoreRecordKey) throws(Failure) -> StoreRecord?
    ) throws(Failure) -> (number: UInt32?, key: StoreRecordKey) {
        let text = text
        var hash = MixHash()
        hash.add(Array(text.utf8).span.bytes)
        var sequence: UInt64 = 0
        while true {
            // SQLite's integers are signed.
            let key = StoreRecordKey(.purchasingName, place: hash.value >> 1, sequence: sequence)
            guard case .purchasing(.name(let found, let number))? = try read(key) else {
                return (nil, key)
            }
            if found.sameBytes(as: text) { return (number, key) }
            sequence += 1
        }
    }
}

extension StoreRecordKey {
    fileprivate init(_ kind: Kind, place: UInt64, sequence: UInt64 = 0) {
        self.init(kind: kind, place: place, sequence: sequence, line: 0)
    }

    /// Returns the key of the counter of the records of a kind.
    static func counter(of kind: Kind) -> Self {
        Self(.purchasingCounter, place: UInt64(kind.rawValue))
    }
    package static func supplier(_ number: UInt32) -> Self {
        Self(.supplier, place: UInt64(number))
    }
    package static func supplierItems(_ supplier: UInt32, _ item: ItemKey) -> Self {
        Self(.supplierItems, place: UInt64(supplier) << 32 | UInt64(item.rawValue))
    }
    package static func purchaseOrder(_ id: PurchaseOrderID) -> Self {
        Self(.purchaseOrder, place: UInt64(id.number))
    }
    /// Returns the key that marks an order as open; it includes the location, so that lists can filter by it.
    package static func openPurchaseOrder(_ id: PurchaseOrderID, at location: LocationKey) -> Self {
        Self(.openPurchaseOrder, place: UInt64(id.number), sequence: UInt64(location.rawValue))
    }
    package static func expectedDeliveries(_ level: LevelKey) -> Self {
        Self(.expectedDeliveries, place: level.rawValue)
    }
    static func orderCosts(_ id: PurchaseOrderID) -> Self {
        Self(.orderCosts, place: UInt64(id.number))
    }
    package static func invoice(_ number: UInt32) -> Self { Self(.invoice, place: UInt64(number)) }
    package static func reorderLimits(_ level: LevelKey) -> Self {
        Self(.reorderLimits, place: level.rawValue)
    }
}

extension StoreRecordKey.Kind {
    /// Whether keys of this kind belong to a ``PurchasingRecord``.
    package var isOfPurchasing: Bool {
        (Self.purchasingCounter.rawValue...Self.reorderLimits.rawValue).contains(rawValue)
            || self == .orderCosts
    }
}

extension StoreRecord {
    /// The earliest date of the deliveries that the record lists, or nil for any other record.
    package var expectedDate: CalendarDate? {
        if case .purchasing(.deliveries(let list)) = self { list.map(\.date).min() } else { nil }
    }
}

extension LedgerRows {
    /// Returns the earliest day on which a purchase order should bring units to a level.
    package mutating func expectedDate(at level: LevelKey) throws(Failure) -> CalendarDate? {
        try storeRecord(.expectedDeliveries(level))?.expectedDate
    }

    package mutating func reorderPoint(_ level: LevelKey) throws(Failure) -> ReorderLimits? {
        guard case .reorderLimits(let limits)? = try purchasing(.reorderLimits(level)) else {
            return nil
        }
        return limits
    }

    package mutating func purchaseOrder(_ id: PurchaseOrderID) throws(Failure) -> PurchaseOrder? {
        guard case .order(let order)? = try purchasing(.purchaseOrder(id)) else { return nil }
        return order
    }

    /// Returns the invoice that is booked with a key and not taken back, with its number.
    mutating func bookedInvoice(
        _ key: InvoiceKey
    ) throws(Failure) -> (number: UInt32, invoice: Invoice)? {
        guard let number = try number(of: .invoice(key)),
            case .invoice(let invoice)? = try purchasing(.invoice(number)), invoice.takenBack == nil
        else { return nil }
        return (number, invoice)
    }

    /// Returns the supplier that a name finds, with its number.
    mutating func supplier(_ name: PurchasingName) throws(Failure) -> NumberedSupplier? {
        guard let number = try number(of: name),
            case .supplier(let supplier)? = try purchasing(.supplier(number))
        else { return nil }
        return (number, supplier)
    }

    mutating func supplierItems(
        _ supplier: UInt32,
        _ item: ItemKey
    ) throws(Failure) -> [SupplierItem] {
        guard case .supplierItems(let items)? = try purchasing(.supplierItems(supplier, item))
        else {
            return []
        }
        return items
    }

    mutating func purchasing(_ key: StoreRecordKey) throws(Failure) -> PurchasingRecord? {
        guard case .purchasing(let record)? = try storeRecord(key) else { return nil }
        return record
    }

    /// Stores a record, or deletes it if `record` is nil.
    mutating func setPurchasing(_ record: PurchasingRecord?, key: StoreRecordKey) throws(Failure) {
        // The state requires that a record is read before it is written.
        guard try purchasing(key) != nil || record != nil else { return }
        setStoreRecord(record.map(StoreRecord.purchasing), key: key)
    }

    mutating func number(of name: PurchasingName) throws(Failure) -> UInt32? {
        try name.find { key throws(Failure) in try storeRecord(key) }.number
    }

    mutating func setNumber(_ number: UInt32, of name: PurchasingName) throws(Failure) {
        let found = try name.find { key throws(Failure) in try storeRecord(key) }
        guard found.number != number else { return }
        try setPurchasing(.name(name.text, number: number), key: found.key)
    }

    /// Returns the number that the next record of a kind gets.
    mutating func nextNumber(of kind: StoreRecordKey.Kind) throws(Failure) -> UInt32 {
        guard case .counter(let last)? = try purchasing(.counter(of: kind)) else { return 1 }
        return last + 1
    }

    /// Uses up the number that ``nextNumber(of:)`` returns.
    @discardableResult
    mutating func takeNumber(of kind: StoreRecordKey.Kind) throws(Failure) -> UInt32 {
        let number = try nextNumber(of: kind)
        try setPurchasing(.counter(number), key: .counter(of: kind))
        return number
    }
}

/// A supplier with the number under which it is stored.
typealias NumberedSupplier = (number: UInt32, supplier: Supplier)
