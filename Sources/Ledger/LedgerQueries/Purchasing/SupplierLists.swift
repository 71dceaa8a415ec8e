package import Ledger
import LedgerDatabase

/// Lists the suppliers in the order of their creation, or the one with an id or a tax id.
package struct SupplierList: ListQuery {
    package var id: SupplierID?
    package var taxID: String?

    package init(id: SupplierID? = nil, taxID: String? = nil) {
        self.id = id
        self.taxID = taxID
    }

    package func page(in context: ListContext) throws -> ListPage<Supplier> {
        let reader = context.reader
        if let name = id.map(PurchasingName.supplier) ?? taxID.map(PurchasingName.taxID) {
            guard let number = try reader.number(of: name),
                let found = try reader.supplier(numbered: number),
                found.taxID == taxID ?? found.taxID
            else { return context.page([]) }
            return context.page([found])
        }
        return try context.page(of: .supplier) { _, record in
            if case .supplier(let supplier) = record { [supplier] } else { [] }
        }
    }
}

/// Lists the items of one supplier or all; the codes of an item stay together, so a page may be slightly too long.
package struct SupplierItemList: ListQuery {
    package var supplier: SupplierID?

    package init(supplier: SupplierID? = nil) { self.supplier = supplier }

    package func page(in context: ListContext) throws -> ListPage<ListedSupplierItem> {
        let reader = context.reader
        var places = DatabaseReader.allPlaces
        if let supplier {
            guard let number = try reader.number(of: .supplier(supplier)) else {
                return context.page([])
            }
            places = DatabaseReader.itemPlaces(ofSupplier: UInt64(number))
        }
        return try context.page(of: .supplierItems, places) { key, record in
            guard case .supplierItems(let items) = record,
                let supplier = try reader.supplier(numbered: UInt32(key.place >> 32)),
                let item = try reader.item(ItemKey(UInt32(truncatingIfNeeded: key.place)))
            else { return [] }
            return items.map {
                ListedSupplierItem(
                    supplier: supplier.id,
                    currency: supplier.currency,
                    item: $0,
                    title: item.displayName,
                    measure: item.measure
                )
            }
        }
    }
}

/// Lists the reorder points at the list's locations, by location and item.
package struct ReorderPointList: ListQuery {
    package var sku: SKU?

    package init(sku: SKU? = nil) { self.sku = sku }

    package func page(in context: ListContext) throws -> ListPage<ListedReorderPoint> {
        let reader = context.reader
        let item = try sku.map(reader.knownItem)
        let start = try context.cursor()?[0] ?? 0
        var rows: [ListedReorderPoint] = []
        for location in context.locations {
            let only = item.map { LevelKey(location: location, item: $0).rawValue }
            let places = only.map { $0...$0 } ?? StoreRecordKey.keyRange(location)
            guard start <= places.upperBound else { continue }
            let rest = max(start, places.lowerBound)...places.upperBound
            let next = try reader.scan(.reorderLimits, rest, while: !context.isFull(rows)) {
                key,
                record in
                guard case .reorderLimits(let limits) = record,
                    let item = try reader.item(LevelKey(rawValue: key.place).item)
                else { return }
                let point = ReorderPoint(
                    sku: item.sku,
                    location: try context.site(location).location.id,
                    minimum: limits.minimum,
                    maximum: limits.maximum
                )
                rows.append(
                    ListedReorderPoint(point: point, title: item.displayName, measure: item.measure)
                )
            }
            if let next { return context.page(rows, next: [next]) }
        }
        return context.page(rows)
    }
}

extension ListContext {
    /// Returns the next page of the rows that `select` derives from the purchasing records of a kind.
    func page<Row>(
        of kind: StoreRecordKey.Kind,
        _ places: ClosedRange<UInt64> = DatabaseReader.allPlaces,
        newestFirst: Bool = false,
        _ select: (StoreRecordKey, PurchasingRecord) throws -> [Row]
    ) throws -> ListPage<Row> {
        var rest = places
        if let place = try cursor()?[0] {
            guard places.contains(place) else { throw PageToken.foreignToken }
            rest = newestFirst ? places.lowerBound...place : place...places.upperBound
        }
        var rows: [Row] = []
        let next = try reader.scan(kind, rest, newestFirst: newestFirst, while: !isFull(rows)) {
            key,
            record in
            decodesLeft -= 1
            rows += try select(key, record)
        }
        return page(rows, next: next.map { [$0] })
    }
}
