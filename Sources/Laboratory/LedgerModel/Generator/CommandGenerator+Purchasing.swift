import Ledger

/// Generates suppliers, purchase orders, their deliveries and their invoices.
extension CommandGenerator {
    static let suppliers = ["farm", "farm", "farm", "mill"].map { SupplierID(unchecked: $0) }

    mutating func supplierEdit() -> SetSupplier {
        let id = chance.pick(Self.suppliers)
        var edit = SetSupplier(
            supplier: id,
            name: chance.pick([nil, "A", "B"]),
            taxID: chance.pick([nil, nil, "", "111", "111", "111", "222"]),
            currency: rarely(2) ? nil : money().currency,
            leadDays: chance.pick([nil, nil, 0, 5, rarely(5) ? 731 : 2]),
            tolerance: chance.pick([nil, 0, 50]),
            expectedVersion: version(ledger.suppliers[id]?.version)
        )
        switch chance.below(8) {
        case 0: edit.removing = [sku()]
        case 1, 2:
            edit.items = [
                SupplierItem(sku: sku(), code: code(), packSize: 6, packCost: cost().amount)
            ]
        case 3: edit.edits = [SupplierItemEdit(sku: sku(), entry: code(), removes: true)]
        default:
            edit.edits = [
                SupplierItemEdit(
                    sku: sku(),
                    entry: sometimes(2) { $0.code() },
                    code: sometimes(3) { $0.code() },
                    packSize: chance.pick([nil, 4, 12]),
                    packUnit: chance.pick([nil, "CX"]),
                    packCost: sometimes(2) { $0.money().amount },
                    clearsCost: rarely(6)
                )
            ]
            if edit.edits[0].packCost ?? 0 > 0 {
                edit.edits[0].packCostFraction = chance.pick([0, -5_000, 1_490])
            }
        }
        return edit
    }

    private mutating func code() -> String { "C-\(chance.below(4))" }

    private mutating func purchaseLines() -> [PurchaseLine] {
        items().map {
            PurchaseLine(
                sku: $0.sku,
                quantity: $0.quantity,
                cost: sometimes(2) { $0.money().amount }
            )
        }
    }

    private mutating func date() -> CalendarDate? {
        sometimes(3) { CalendarDate(days: 20_000 + UInt32($0.chance.below(9))) }
    }

    /// Returns the offset from UTC that a node would add to a command.
    private mutating func offset() -> Int32 { chance.pick([0, -12, 12]) * 3_600 }

    mutating func newPurchaseOrder() -> CreatePurchaseOrder {
        var order = CreatePurchaseOrder(
            supplier: chance.pick(Self.suppliers),
            location: place(),
            lines: purchaseLines(),
            expected: date(),
            note: chance.pick(["", "Urgent"]),
            isPlaced: !rarely(3)
        )
        order.utcOffset = offset()
        return order
    }

    mutating func purchaseOrder(where isWanted: (PurchaseOrder) -> Bool) -> PurchaseOrderID {
        recent(
            ledger.purchaseOrders.filter(isWanted).map(\.id),
            or: ledger.purchases.keys.suffix(8) + [PurchaseOrderID(number: 99_999)]
        )
    }

    mutating func purchaseOrderEdit() -> UpdatePurchaseOrder {
        let action: UpdatePurchaseOrder.Action? = chance.pick([
            nil, nil, .place, .close, .cancel, .reopen, .reopen,
        ])
        let id = purchaseOrder {
            action == .place ? $0.state == .draft : action == .reopen || $0.isOpen
        }
        var edit = UpdatePurchaseOrder(
            order: id,
            lines: sometimes(action == nil ? 2 : 4) { $0.purchaseLines() },
            expected: date(),
            note: "Changed",
            action: action,
            expectedVersion: version(ledger.purchases[id]?.order.version)
        )
        edit.utcOffset = offset()
        return edit
    }

    mutating func purchaseDelivery() -> ReceivePurchase {
        let id = purchaseOrder(where: \.isExpected)
        let lines = rarely(4) ? [] : deliveryLines(of: id)
        guard rarely(3) else {
            return ReceivePurchase(order: id, location: location(of: id), lines: lines)
        }
        let short = lines.map { DeliveryLine(sku: $0.sku, ok: 1) }
        return ReceivePurchase(order: id, location: location(of: id), lines: short, closes: true)
    }

    mutating func deliveryLines(of id: PurchaseOrderID) -> [DeliveryLine] {
        parts(of: id, units: \.open).map {
            let rejected: Quantity = $0.quantity > 0 && rarely(4) ? 1 : 0
            return DeliveryLine(sku: $0.sku, ok: $0.quantity - rejected, rejected: rejected)
        }
    }

    mutating func parts(
        of id: PurchaseOrderID?,
        units: (PurchaseOrderLine) -> Quantity
    ) -> [ItemLine] {
        guard let id, let order = ledger.purchases[id]?.order, !rarely(8) else { return items() }
        return order.lines.prefix(chance.pick([1, 3])).map {
            ItemLine(sku: $0.sku, quantity: part(of: units($0)))
        }
    }

    mutating func location(of id: PurchaseOrderID?) -> LocationID {
        recent([id.flatMap { ledger.purchases[$0]?.order.location } ?? place()], or: places)
    }

    mutating func invoiceKey() -> InvoiceKey {
        recent(ledger.invoices.keys, or: [InvoiceKey(unchecked: "invoice-\(chance.below(8))")])
    }

    /// Returns an invoice for an order, for a new one, or for goods that came without one.
    mutating func invoice() -> BookInvoice {
        let id = rarely(3) ? nil : purchaseOrder { $0.state != .cancelled }
        let supplier = id.flatMap { ledger.purchases[$0]?.order.supplier } ?? Self.suppliers[0]
        var (location, goods, entries) = (
            location(of: id), parts(of: id, units: \.ordered), [UInt64]()
        )
        if id == nil && rarely(2) || rarely(40) {
            let delivery = pastDelivery()
            (location, goods) = (delivery.location, delivery.lines)
            entries = [delivery.entry] + (rarely(3) ? [pastDelivery(at: location).entry] : [])
        }
        let lines = goods.map { line in
            let isPacked = rarely(2)
            var billed = InvoiceLine(
                sku: line.sku,
                quantity: line.quantity,
                cost: cost().amount,
                code: rarely(3) ? "" : code(),
                packSize: isPacked ? 6 : 0,
                packUnit: isPacked ? "CX" : ""
            )
            billed.fingerprint = chance.pick(["", "a", "b"])
            return billed
        }
        var invoice = BookInvoice(
            // The few keys that are used again have often been taken back.
            key: rarely(3) ? InvoiceKey(unchecked: "invoice-\(chance.below(8))") : name("bill"),
            supplier: recent([supplier], or: Self.suppliers),
            location: location,
            order: id,
            expected: date(),
            currency: money().currency,
            lines: lines,
            isFinal: rarely(3)
        )
        (invoice.entries, invoice.utcOffset) = (entries, offset())
        return invoice
    }

    mutating func reorderPoints() -> SetReorderPoints {
        SetReorderPoints(
            points: lines().map {
                let minimum = rarely(4) ? 0 : $0.quantity
                let maximum: Quantity = chance.pick([0, 10, 10])
                return ReorderPoint(
                    sku: $0.sku,
                    location: $0.location,
                    minimum: minimum,
                    maximum: maximum
                )
            }
        )
    }
}
