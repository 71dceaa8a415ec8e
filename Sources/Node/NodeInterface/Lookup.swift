package import Ledger

/// Identifies one row of the ledger, or a list of items or stock levels.
package enum RowName: Sendable {
    case reservation(ReservationID)
    case sale(SaleID)
    case transfer(TransferID)
    case offer(SKU, LocationID)
    case levels([(sku: SKU, location: LocationID)])
    case location(LocationID)
    case items([SKU])
    case orderPolicy
    case settings
}

/// The result of looking up an item's stock level at a location.
package enum LevelLookupResult: Sendable {
    case noItem
    case noLocation
    /// The stock level, which is all zeros if the item never had stock at the location.
    case level(StockLevel)
}

/// A `RowName` together with the type of the row that it finds.
package struct Lookup<Row: Sendable>: Sendable {
    package let name: RowName
    /// The document to search for in old journal rows if the state doesn't have it.
    package var retired: Document.Name?

    package static func reservation(_ id: ReservationID) -> Self where Row == Reservation {
        Self(name: .reservation(id))
    }
    /// Looks up a reservation, even a retired one.
    ///
    /// This is separate from `reservation(_:)` because carts constantly look up new ids, and each miss would cost a
    /// search.
    package static func anyReservation(_ id: ReservationID) -> Self where Row == Reservation {
        Self(name: .reservation(id), retired: .reservation(id))
    }
    package static func sale(_ id: SaleID) -> Self where Row == Sale {
        Self(name: .sale(id), retired: .sale(id))
    }
    package static func transfer(_ id: TransferID) -> Self where Row == Transfer {
        Self(name: .transfer(id), retired: .transfer(id))
    }
    package static func offer(_ sku: SKU, at location: LocationID) -> Self where Row == Offer {
        Self(name: .offer(sku, location))
    }
    /// Looks up stock levels, with one result for each.
    package static func levels(_ names: [(sku: SKU, location: LocationID)]) -> Self
    where Row == [LevelLookupResult] {
        Self(name: .levels(names))
    }
    package static func location(_ id: LocationID) -> Self where Row == Location {
        Self(name: .location(id))
    }
    /// Looks up the items that exist, without their stock levels, which would cost one row for each location.
    package static func items(_ skus: [SKU]) -> Self where Row == [Item] {
        Self(name: .items(skus))
    }

    package func find<Rows: LedgerRows>(in rows: inout Rows) throws(Rows.Failure) -> Row? {
        switch name {
        case .reservation(let id):
            guard var found = try rows.reservation(id) else { return nil }
            found.isAtRisk = try rows.isAtRisk(found)
            return found as? Row
        case .sale(let id): return try rows.sale(id) as? Row
        case .transfer(let id): return try rows.transfer(id) as? Row
        case .offer(let sku, let location):
            guard let item = try rows.itemKey(sku), let locationKey = try rows.locationKey(location)
            else { return nil }
            return try rows.offer(LevelKey(location: locationKey, item: item)) as? Row
        case .levels(let names):
            return try names.map { name throws(Rows.Failure) -> LevelLookupResult in
                guard let item = try rows.itemKey(name.sku) else { return .noItem }
                guard let location = try rows.locationKey(name.location) else { return .noLocation }
                return .level(try rows.level(LevelKey(location: location, item: item)))
            } as? Row
        case .location(let id):
            guard let key = try rows.locationKey(id) else { return nil }
            return try rows.location(key) as? Row
        case .items(let skus):
            var items: [Item] = []
            for sku in skus {
                if let key = try rows.itemKey(sku), let item = try rows.item(key) {
                    items.append(item)
                }
            }
            return items as? Row
        case .orderPolicy: return try rows.orderPolicy() as? Row
        case .settings: return try rows.settings() as? Row
        }
    }
}

extension Lookup where Row == OrderPolicy {
    /// Looks up the order policy, which always exists.
    package static var orderPolicy: Self { Self(name: .orderPolicy) }
}

extension Lookup where Row == LedgerSettings {
    /// Looks up the ledger's settings, which always exist.
    package static var settings: Self { Self(name: .settings) }
}
