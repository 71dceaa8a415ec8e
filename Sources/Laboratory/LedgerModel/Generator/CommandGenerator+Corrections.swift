import Ledger

/// Generates reversals of deliveries, returns to suppliers and corrections of costs.
extension CommandGenerator {
    /// Picks a journal row, which is usually a recent delivery or opening cost, with about the units that it brought.
    mutating func pastDelivery(
        at wanted: LocationID? = nil
    ) -> (entry: UInt64, location: LocationID, lines: [ItemLine]) {
        let entries = ledger.deliveries.keys
        let matching = entries.suffix(12).filter { entry in
            ledger.deliveries[entry]?.goods.keys.contains { wanted ?? $0.location == $0.location }
                == true
        }
        // Row 1 creates an item, and the other doesn't exist.
        let entry = recent(matching, or: entries.prefix(6) + [1, 999_999_999])
        guard let goods = ledger.deliveries[entry]?.goods, !rarely(12) else {
            return (entry, place(), items())
        }
        let location = chance.pick(goods.keys).location
        let lines = zip(goods.keys, goods.values).filter { pair, _ in pair.location == location }
            .map { ItemLine(sku: $0.sku, quantity: part(of: min($1.units, 1_000))) }
        return (entry, location, lines)
    }

    /// Picks the goods of a purchase order or of a journal row, or rarely of both or neither, which is malformed.
    private mutating func goods() -> (
        order: PurchaseOrderID?, entry: UInt64, location: LocationID, lines: [ItemLine]
    ) {
        guard rarely(2), ledger.purchaseOrders.contains(where: \.hasArrivals) || rarely(4) else {
            let delivery = pastDelivery()
            return (nil, rarely(10) ? 0 : delivery.entry, delivery.location, delivery.lines)
        }
        let id = purchaseOrder(where: \.hasArrivals)
        return (id, rarely(40) ? 1 : 0, location(of: id), parts(of: id, units: \.keptUnits))
    }

    mutating func reversal() -> ReverseDelivery {
        let goods = goods()
        let lines = goods.lines.map { line in
            let units = rarely(2) ? 1 : line.quantity
            let rejected: Quantity = units > 0 && rarely(6) ? 1 : 0
            return DeliveryLine(sku: line.sku, ok: units - rejected, rejected: rejected)
        }
        return ReverseDelivery(
            order: goods.order,
            entry: goods.entry,
            location: goods.location,
            lines: rarely(4) ? [] : lines,
            isReturn: rarely(2),
            document: sometimes(4) { $0.name("note") }
        )
    }

    mutating func costCorrection() -> CorrectCost {
        let goods = goods()
        return CorrectCost(
            order: goods.order,
            entry: goods.entry,
            location: goods.location,
            lines: goods.lines.map {
                PurchaseLine(
                    sku: $0.sku,
                    quantity: $0.quantity,
                    cost: rarely(40) ? nil : cost().amount
                )
            },
            currency: money().currency
        )
    }
}
