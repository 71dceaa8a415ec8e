package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// Reads suppliers, purchase orders and reorder points; call these within a read transaction.
extension DatabaseReader {
    /// Returns the earliest day on which a purchase order should bring units to a level.
    package func expectedDate(at level: LevelKey) throws(DatabaseError) -> CalendarDate? {
        try rows.storeRecord(.expectedDeliveries(level))?.expectedDate
    }

    package func reorderLimits(_ level: LevelKey) throws(DatabaseError) -> ReorderLimits? {
        guard case .reorderLimits(let limits)? = try purchasing(.reorderLimits(level)) else {
            return nil
        }
        return limits
    }

    /// Visits the first code of each item of each supplier, which is the one that prices new orders.
    package func forEachSupplierItem(
        _ visit: (Supplier, ItemKey, SupplierItem) throws -> Void
    ) throws {
        try scan(.supplier) { key, record in
            guard case .supplier(let supplier) = record else { return }
            try scan(.supplierItems, Self.itemPlaces(ofSupplier: key.place)) { key, record in
                guard case .supplierItems(let items) = record, let first = items.first else {
                    return
                }
                try visit(supplier, ItemKey(UInt32(truncatingIfNeeded: key.place)), first)
            }
        }
    }

    /// Visits the drafts and the expected orders, oldest first.
    package func forEachOpenPurchaseOrder(_ visit: (PurchaseOrder) throws -> Void) throws {
        try scan(.openPurchaseOrder) { key, _ in
            if let order = try purchaseOrder(numbered: key.place) { try visit(order) }
        }
    }

    func purchasing(_ key: StoreRecordKey) throws(DatabaseError) -> PurchasingRecord? {
        guard case .purchasing(let record)? = try rows.storeRecord(key) else { return nil }
        return record
    }

    func purchaseOrder(numbered number: UInt64) throws(DatabaseError) -> PurchaseOrder? {
        let id = PurchaseOrderID(number: UInt32(truncatingIfNeeded: number))
        guard case .order(let order)? = try purchasing(.purchaseOrder(id)) else { return nil }
        return order
    }

    func supplier(numbered number: UInt32) throws(DatabaseError) -> Supplier? {
        guard case .supplier(let supplier)? = try purchasing(.supplier(number)) else { return nil }
        return supplier
    }

    func number(of name: PurchasingName) throws(DatabaseError) -> UInt32? {
        try name.find { key throws(DatabaseError) in try rows.storeRecord(key) }.number
    }

    static var allPlaces: ClosedRange<UInt64> { 0...UInt64(Int64.max) }

    static func itemPlaces(ofSupplier number: UInt64) -> ClosedRange<UInt64> {
        number << 32...number << 32 | 0xFFFF_FFFF
    }

    /// Visits the records of a kind whose `place` is in a range, and returns the place at which `hasSpace` stopped it.
    @discardableResult
    func scan(
        _ kind: StoreRecordKey.Kind,
        _ places: ClosedRange<UInt64> = allPlaces,
        newestFirst: Bool = false,
        while hasSpace: @autoclosure () -> Bool = true,
        _ visit: (StoreRecordKey, PurchasingRecord) throws -> Void
    ) throws -> UInt64? {
        let statement = try prepare(
            """
            SELECT \(StoreRecordColumns.names) FROM store_record WHERE kind = ?1 AND place BETWEEN ?2 AND ?3
            ORDER BY place \(newestFirst ? "DESC" : "ASC")
            """
        )
        defer { statement.reset() }
        statement.bind(values: kind.rawValue, places.lowerBound, places.upperBound)
        while try statement.step() {
            let key = try StoreRecordColumns.key(statement)
            guard hasSpace() else { return key.place }
            if case .purchasing(let record) = try StoreRecordColumns.record(statement, 4, key) {
                try visit(key, record)
            }
        }
        return nil
    }
}
