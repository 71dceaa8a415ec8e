import Ledger
import TestSupport

/// Random values of purchasing, which are not valid but must survive encoding.
extension Samples {
    private mutating func small() -> UInt32 { UInt32(truncatingIfNeeded: number()) }
    private mutating func date() -> CalendarDate { CalendarDate(days: small() >> 10) }
    private mutating func orderID() -> PurchaseOrderID { PurchaseOrderID(number: small()) }
    private mutating func someMeasure() -> Measure {
        random.pick([.piece, Measure(unit: "kg", decimals: 3)])
    }

    private mutating func supplierItem() -> SupplierItem {
        SupplierItem(
            sku: identifier(),
            code: text(),
            packSize: quantity(),
            packUnit: text(),
            packCost: maybe { $0.quantity() }
        )
    }

    private mutating func purchaseLines() -> [PurchaseLine] {
        many {
            PurchaseLine(
                sku: $0.identifier(),
                quantity: $0.quantity(),
                cost: $0.maybe { $0.quantity() }
            )
        }
    }

    private mutating func supplier() -> Supplier {
        var supplier = Supplier(id: identifier(), name: text(), currency: text())
        (supplier.taxID, supplier.contact) = (text(), text())
        (supplier.leadDays, supplier.tolerance, supplier.version) = (small(), small(), number())
        return supplier
    }

    private mutating func purchaseOrder() -> PurchaseOrder {
        var order = PurchaseOrder(
            id: orderID(),
            supplier: identifier(),
            supplierName: text(),
            location: identifier(),
            currency: text(),
            created: time()
        )
        order.state = random.pick(PurchaseOrder.State.allCases)
        (order.tolerance, order.note, order.version) = (small(), text(), number())
        order.expected = maybe { $0.date() }
        order.invoices = many { $0.identifier() }
        order.lines = many { $0.purchaseOrderLine() }
        return order
    }

    private mutating func purchaseOrderLine() -> PurchaseOrderLine {
        var line = PurchaseOrderLine(
            sku: identifier(),
            ordered: bucket(),
            cost: maybe { $0.quantity() }
        )
        line.measure = someMeasure()
        (line.surplus, line.received, line.rejected, line.cancelled) = (
            bucket(), bucket(), bucket(), bucket()
        )
        (line.invoiced, line.invoicedCost, line.dueCost) = (bucket(), quantity(), quantity())
        return line
    }

    private mutating func invoiceLine() -> InvoiceLine {
        InvoiceLine(
            sku: identifier(),
            quantity: quantity(),
            cost: quantity(),
            code: text(),
            packSize: quantity(),
            packUnit: text()
        )
    }

    mutating func purchasingCommand() -> Command {
        switch Int.random(in: 0..<6, using: &random) {
        case 0:
            SetSupplier(
                supplier: identifier(),
                name: maybe { $0.text() },
                taxID: maybe { $0.text() },
                contact: maybe { $0.text() },
                currency: maybe { $0.text() },
                leadDays: maybe { $0.small() },
                tolerance: maybe { $0.small() },
                items: many { $0.supplierItem() },
                removing: many { $0.identifier() },
                expectedVersion: maybe { $0.number() }
            ).command
        case 1:
            CreatePurchaseOrder(
                supplier: identifier(),
                location: identifier(),
                lines: purchaseLines(),
                expected: maybe { $0.date() },
                note: text(),
                isPlaced: random.once(in: 2)
            ).command
        case 2:
            UpdatePurchaseOrder(
                order: orderID(),
                lines: maybe { $0.purchaseLines() },
                expected: maybe { $0.date() },
                note: maybe { $0.text() },
                action: maybe { $0.random.pick(UpdatePurchaseOrder.Action.allCases) },
                expectedVersion: maybe { $0.number() }
            ).command
        case 3:
            ReceivePurchase(
                order: orderID(),
                location: identifier(),
                lines: many {
                    DeliveryLine(sku: $0.identifier(), ok: $0.quantity(), rejected: $0.quantity())
                },
                closes: random.once(in: 2)
            ).command
        case 4:
            BookInvoice(
                key: identifier(),
                supplier: identifier(),
                location: identifier(),
                order: maybe { $0.orderID() },
                number: text(),
                issued: maybe { $0.date() },
                expected: maybe { $0.date() },
                currency: text(),
                lines: many { $0.invoiceLine() },
                isFinal: random.once(in: 2)
            ).command
        default:
            SetReorderPoints(
                points: many {
                    ReorderPoint(
                        sku: $0.identifier(),
                        location: $0.identifier(),
                        minimum: $0.quantity(),
                        maximum: $0.quantity()
                    )
                }
            ).command
        }
    }

    mutating func purchasingOutcome() -> Outcome {
        switch Int.random(in: 0..<9, using: &random) {
        case 0: .refused(.supplierNotFound(identifier()))
        case 1: .refused(.supplierExists(identifier()))
        case 2: .refused(.purchaseOrderNotFound(orderID()))
        case 3: .refused(.purchaseOrderState(orderID(), random.pick(PurchaseOrder.State.allCases)))
        case 4: .refused(.exceedsOrdered(identifier(), allowed: quantity(), someMeasure()))
        case 5: .refused(.invoiceExists(identifier(), orderID()))
        case 6: .supplier(supplier())
        default: .purchaseOrder(purchaseOrder())
        }
    }

    mutating func purchasingRecord() -> PurchasingRecord {
        switch Int.random(in: 0..<9, using: &random) {
        case 0: .counter(small())
        case 1: .name(text(), number: small())
        case 2: .supplier(supplier())
        case 3: .supplierItems(many { $0.supplierItem() })
        case 4: .order(purchaseOrder())
        case 5: .openOrder
        case 6: .deliveries(many { ExpectedDelivery(order: $0.orderID(), date: $0.date()) })
        case 7: .reorderLimits(ReorderLimits(minimum: quantity(), maximum: quantity()))
        default:
            .invoice(
                Invoice(
                    key: identifier(),
                    supplier: identifier(),
                    order: orderID(),
                    location: identifier(),
                    number: text(),
                    issued: maybe { $0.date() },
                    total: Money(amount: quantity(), currency: text()),
                    booked: time()
                )
            )
        }
    }
}
