import Bytes

/// Encodes suppliers, purchase orders and invoices; a record starts with the kind of its key.
extension [UInt8] {
    mutating func append(purchasing record: PurchasingRecord) {
        append(record.kind.rawValue)
        switch record {
        case .counter(let last): append(varint: UInt64(last))
        case .name(let text, let number):
            append(text: text)
            append(varint: UInt64(number))
        case .supplier(let supplier): append(supplier: supplier)
        case .supplierItems(let items): append(supplierItems: items)
        case .order(let order): append(purchaseOrder: order)
        case .openOrder: break
        case .deliveries(let deliveries):
            append(count: deliveries.count)
            for delivery in deliveries {
                append(orderID: delivery.order)
                append(varint: UInt64(delivery.date.days))
            }
        case .invoice(let invoice):
            invoice.numberedFields.writeAsPrefix(to: &self)
            append(identifier: invoice.key)
            append(identifier: invoice.supplier)
            append(orderID: invoice.order)
            append(identifier: invoice.location)
            append(text: invoice.number)
            append(dateIfAny: invoice.issued)
            append(money: invoice.total)
            append(varint: invoice.booked.microseconds)
        case .reorderLimits(let limits):
            append(signed: limits.minimum)
            append(signed: limits.maximum)
        case .orderCosts(let costs): costs.write(field: &self)
        }
    }

    mutating func append(supplier: Supplier) {
        append(identifier: supplier.id)
        for text in [supplier.name, supplier.currency, supplier.taxID, supplier.contact] {
            append(text: text)
        }
        append(varint: UInt64(supplier.leadDays))
        append(varint: UInt64(supplier.tolerance))
        append(varint: supplier.version)
    }

    mutating func append(supplierItems items: [SupplierItem]) {
        items.write(field: &self)
    }

    mutating func append(purchaseOrder order: PurchaseOrder) {
        append(orderID: order.id)
        order.numberedFields.writeAsPrefix(to: &self)
        append(identifier: order.supplier)
        append(text: order.supplierName)
        append(identifier: order.location)
        append(text: order.currency)
        append(varint: order.created.microseconds)
        append(order.state.rawValue)
        append(varint: UInt64(order.tolerance))
        append(dateIfAny: order.expected)
        append(text: order.note)
        append(count: order.lines.count)
        for line in order.lines {
            append(identifier: line.sku)
            append(signed: line.ordered)
            append(signedIfAny: line.cost)
            append(lineMeasure: line.measure)
            for number in [
                line.surplus, line.received, line.rejected, line.cancelled, line.invoiced,
                line.invoicedCost, line.dueCost,
            ] {
                append(signed: number)
            }
        }
        append(identifiers: order.invoices)
        append(varint: order.version)
    }

    mutating func append(purchaseLines lines: [PurchaseLine]) {
        lines.write(field: &self)
    }

    mutating func append(orderID id: PurchaseOrderID) { append(varint: UInt64(id.number)) }

    mutating func append(lineMeasure measure: Measure) {
        append(text: measure.unit)
        append(count: measure.decimals)
    }

    mutating func append(dateIfAny date: CalendarDate?) { append(numberIfAny: date?.days) }

    mutating func append(numberIfAny number: UInt32?) {
        append(varint: number.map { UInt64($0) + 1 } ?? 0)
    }

    mutating func append(givenText text: String?) {
        append(bool: text != nil)
        if let text { append(text: text) }
    }
}

extension ByteCursor {
    mutating func purchasingRecord(_ bytes: RawSpan) throws(LedgerCodecError) -> PurchasingRecord {
        let kind: StoreRecordKey.Kind = try enumeration(bytes)
        switch kind {
        case .purchasingCounter: return .counter(try narrow(bytes))
        case .purchasingName: return .name(try text(bytes), number: try narrow(bytes))
        case .supplier: return .supplier(try supplier(bytes))
        case .supplierItems: return .supplierItems(try supplierItems(bytes))
        case .purchaseOrder: return .order(try purchaseOrder(bytes))
        case .openPurchaseOrder: return .openOrder
        case .expectedDeliveries:
            return .deliveries(
                try list(ofAtLeast: 2, bytes) { cursor throws(LedgerCodecError) in
                    ExpectedDelivery(
                        order: try cursor.orderID(bytes),
                        date: try Self.date(days: try cursor.narrow(bytes))
                    )
                }
            )
        case .invoice:
            let fields = try NumberedFields(prefixAt: &self, bytes)
            var invoice = Invoice(
                key: try identifier(bytes),
                supplier: try identifier(bytes),
                order: try orderID(bytes),
                location: try identifier(bytes),
                number: try text(bytes),
                issued: try dateIfAny(bytes),
                total: try money(bytes),
                booked: try logTime(bytes)
            )
            try invoice.load(fields)
            return .invoice(invoice)
        case .orderCosts: return .orderCosts(try OrderCosts(field: &self, bytes))
        case .reorderLimits:
            return .reorderLimits(
                ReorderLimits(minimum: try signed(bytes), maximum: try signed(bytes))
            )
        default: throw .unknownKind(kind.rawValue)
        }
    }

    mutating func supplier(_ bytes: RawSpan) throws(LedgerCodecError) -> Supplier {
        var supplier = Supplier(
            id: try identifier(bytes),
            name: try text(bytes),
            currency: try text(bytes)
        )
        supplier.taxID = try text(bytes)
        supplier.contact = try text(bytes)
        supplier.leadDays = try narrow(bytes)
        supplier.tolerance = try narrow(bytes)
        supplier.version = try varint(bytes)
        return supplier
    }

    mutating func supplierItems(_ bytes: RawSpan) throws(LedgerCodecError) -> [SupplierItem] {
        try list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            try SupplierItem(field: &cursor, bytes)
        }
    }

    mutating func purchaseOrder(_ bytes: RawSpan) throws(LedgerCodecError) -> PurchaseOrder {
        let id = try orderID(bytes)
        let fields = try NumberedFields(prefixAt: &self, bytes)
        var order = PurchaseOrder(
            id: id,
            supplier: try identifier(bytes),
            supplierName: try text(bytes),
            location: try identifier(bytes),
            currency: try text(bytes),
            created: try logTime(bytes)
        )
        order.state = try enumeration(bytes)
        order.tolerance = try narrow(bytes)
        order.expected = try dateIfAny(bytes)
        order.note = try text(bytes)
        order.lines = try list(ofAtLeast: 13, bytes) { cursor throws(LedgerCodecError) in
            try cursor.purchaseOrderLine(bytes)
        }
        order.invoices = try identifiers(bytes)
        order.version = try varint(bytes)
        try order.load(fields)
        return order
    }

    private mutating func purchaseOrderLine(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> PurchaseOrderLine {
        var line = PurchaseOrderLine(
            sku: try identifier(bytes),
            ordered: try lineQuantity(bytes),
            cost: try signedIfAny(bytes)
        )
        line.measure = try lineMeasure(bytes)
        line.surplus = try lineQuantity(bytes)
        line.received = try lineQuantity(bytes)
        line.rejected = try lineQuantity(bytes)
        line.cancelled = try lineQuantity(bytes)
        line.invoiced = try lineQuantity(bytes)
        line.invoicedCost = try signed(bytes)
        line.dueCost = try signed(bytes)
        return line
    }

    /// Reads a quantity of an order's line, which is bounded so that a damaged record can't overflow a sum.
    private mutating func lineQuantity(_ bytes: RawSpan) throws(LedgerCodecError) -> Quantity {
        let quantity = try signed(bytes)
        guard quantity.magnitude < 1 << 59 else { throw .outOfRange }
        return quantity
    }

    mutating func purchaseLines(_ bytes: RawSpan) throws(LedgerCodecError) -> [PurchaseLine] {
        try list(ofAtLeast: 4, bytes) { cursor throws(LedgerCodecError) in
            try PurchaseLine(field: &cursor, bytes)
        }
    }

    mutating func orderID(_ bytes: RawSpan) throws(LedgerCodecError) -> PurchaseOrderID {
        PurchaseOrderID(number: try narrow(bytes))
    }

    mutating func lineMeasure(_ bytes: RawSpan) throws(LedgerCodecError) -> Measure {
        let (unit, decimals) = (try text(bytes), try varint(bytes))
        guard decimals <= Measure.decimalsMax else { throw .outOfRange }
        return Measure(unit: unit, decimals: Int(decimals))
    }

    mutating func dateIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> CalendarDate? {
        guard let days = try numberIfAny(bytes) else { return nil }
        return try Self.date(days: days)
    }

    private static func date(days: UInt32) throws(LedgerCodecError) -> CalendarDate {
        guard days <= CalendarDate.latest.days else { throw .outOfRange }
        return CalendarDate(days: days)
    }

    mutating func numberIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt32? {
        let raw = try varint(bytes)
        guard raw > 0 else { return nil }
        guard let number = UInt32(exactly: raw - 1) else { throw .outOfRange }
        return number
    }

    mutating func givenText(_ bytes: RawSpan) throws(LedgerCodecError) -> String? {
        try bool(bytes) ? try text(bytes) : nil
    }
}
