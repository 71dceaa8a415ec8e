import Ledger

/// Generates suppliers, purchase orders, their deliveries and their invoices.
extension CommandGenerator {
    static let suppliers = ["farm", "farm", "farm", "mill"].map { SupplierID(unchecked: $0) }

    mutating func supplierEdit() -> SetSupplier {
        let id = chance.pick(Self.suppliers)
        var edit = SetSupplier(
            supplier: id,
            name: chance.pick([nil, "A", "B"]),
            taxID: chance.pick([nil, nil, "", "111", "222"]),
            currency: rarely(2) ? nil : money().currency,
            leadDays: chance.pick([nil, nil, 0, 5, rarely(5) ? 731 : 2]),
            tolerance: chance.pick([nil, 0, 50]),
            expectedVersion: version(ledger.suppliers[id]?.version)
        )
        switch chance.below(8) {
        case 0: edit.removing = [sku()]
        case 1, 2:
            edit.items = [
                SupplierItem(sku: sku(), code: code(), packSize: 6, packCost: money().amount)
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
            ledger.purchaseOrders.values.filter(isWanted).map(\.id),
            or: ledger.purchaseOrders.keys.suffix(8) + [PurchaseOrderID(number: 99_999)]
        )
    }

    mutating func purchaseOrderEdit() -> UpdatePurchaseOrder {
        let id = purchaseOrder(where: \.isOpen)
        var edit = UpdatePurchaseOrder(
            order: id,
            lines: sometimes(5) { $0.purchaseLines() },
            expected: date(),
            note: "Changed",
            action: chance.pick([nil, .place, .place, .close, .cancel]),
            expectedVersion: version(ledger.purchaseOrders[id]?.version)
        )
        edit.utcOffset = offset()
        return edit
    }

    mutating func purchaseDelivery() -> ReceivePurchase {
        let id = purchaseOrder(where: \.isExpected)
        return ReceivePurchase(
            order: id,
            location: location(of: id),
            lines: rarely(4) ? [] : deliveryLines(of: id),
            closes: rarely(4)
        )
    }

    mutating func deliveryLines(of id: PurchaseOrderID) -> [DeliveryLine] {
        parts(of: id).map {
            let rejected: Quantity = $0.quantity > 0 && rarely(4) ? 1 : 0
            return DeliveryLine(sku: $0.sku, ok: $0.quantity - rejected, rejected: rejected)
        }
    }

    private mutating func parts(of id: PurchaseOrderID?) -> [ItemLine] {
        guard let id, let order = ledger.purchaseOrders[id], !rarely(8) else { return items() }
        return order.lines.prefix(chance.pick([1, 3])).map {
            ItemLine(sku: $0.sku, quantity: part(of: $0.open))
        }
    }

    private mutating func location(of id: PurchaseOrderID?) -> LocationID {
        recent([id.flatMap { ledger.purchaseOrders[$0]?.location } ?? place()], or: places)
    }

    mutating func invoice() -> BookInvoice {
        let id = rarely(4) ? nil : purchaseOrder { $0.state != .cancelled }
        let supplier = id.flatMap { ledger.purchaseOrders[$0]?.supplier } ?? Self.suppliers[0]
        let lines = parts(of: id).map { line in
            let isPacked = rarely(2)
            return InvoiceLine(
                sku: line.sku,
                quantity: line.quantity,
                cost: money().amount,
                code: rarely(3) ? "" : code(),
                packSize: isPacked ? 6 : 0,
                packUnit: isPacked ? "CX" : ""
            )
        }
        var invoice = BookInvoice(
            key: recent([name("invoice")], or: ledger.invoices.keys.suffix(3) + [name("invoice")]),
            supplier: recent([supplier], or: Self.suppliers),
            location: location(of: id),
            order: id,
            expected: date(),
            currency: money().currency,
            lines: lines,
            isFinal: rarely(3)
        )
        invoice.utcOffset = offset()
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
