package import Ledger

// Converts the purchasing records to and from protobuf. A failable initializer returns nil if a field is invalid.

extension PurchaseOrderID {
    /// The form of the text, as an error message to be placed after a field's name.
    package static let form = "must be the number of a purchase order, such as PO123"
}

extension CalendarDate {
    /// The form of the text, as an error message to be placed after a field's name.
    package static let form = "must be a date such as 2027-01-31"
}

extension Measure {
    /// Creates a measure from a message's fields, and limits the decimal places to those that a measure can have.
    package init(sentUnit unit: String, decimals: UInt32) {
        self.init(unit: unit, decimals: min(Int(decimals), Self.decimalsMax))
    }
}

extension ProtoSupplier {
    package init(_ supplier: Supplier) {
        self.init()
        supplierID = supplier.id.text
        name = supplier.name
        taxID = supplier.taxID
        contact = supplier.contact
        currency = supplier.currency
        leadDays = supplier.leadDays
        tolerance = supplier.tolerance
        version = supplier.version
    }
}

extension Supplier {
    package init?(_ proto: ProtoSupplier) {
        guard let id = SupplierID(proto.supplierID) else { return nil }
        self.init(id: id, name: proto.name, currency: proto.currency)
        taxID = proto.taxID
        contact = proto.contact
        leadDays = proto.leadDays
        tolerance = proto.tolerance
        version = proto.version
    }
}

extension ProtoSupplierItem {
    package init(_ item: SupplierItem) {
        self.init()
        sku = item.sku.text
        code = item.code
        packSize = item.packSize
        packUnit = item.packUnit
        if let cost = item.packCost { packCost = cost }
    }
}

extension SupplierItem {
    package init(_ proto: ProtoSupplierItem, sku: SKU) {
        self.init(
            sku: sku,
            code: proto.code,
            packSize: proto.packSize,
            packUnit: proto.packUnit,
            packCost: proto.hasPackCost ? proto.packCost : nil
        )
    }
}

extension ProtoPurchaseOrder {
    package init(_ value: PurchaseOrder) {
        self.init()
        order = value.id.description
        supplierID = value.supplier.text
        supplierName = value.supplierName
        locationID = value.location.text
        state = State(rawValue: Int(value.state.rawValue)) ?? .unspecified
        currency = value.currency
        tolerance = value.tolerance
        expected = value.expected?.description ?? ""
        note = value.note
        lines = value.lines.map(ProtoPurchaseOrderLine.init)
        invoiceKeys = value.invoices.map(\.text)
        createdUs = value.created.microseconds
        version = value.version
    }
}

extension PurchaseOrder {
    package init?(_ proto: ProtoPurchaseOrder) {
        guard let id = PurchaseOrderID(proto.order), let supplier = SupplierID(proto.supplierID),
            let location = LocationID(proto.locationID),
            let state = State(number: proto.state.rawValue),
            let lines = proto.lines.mapAll(PurchaseOrderLine.init),
            let invoices = proto.invoiceKeys.mapAll({ InvoiceKey($0) })
        else { return nil }
        self.init(
            id: id,
            supplier: supplier,
            supplierName: proto.supplierName,
            location: location,
            currency: proto.currency,
            created: LogTime(microseconds: proto.createdUs)
        )
        self.state = state
        self.lines = lines
        self.invoices = invoices
        tolerance = proto.tolerance
        expected = CalendarDate(proto.expected)
        note = proto.note
        version = proto.version
    }
}

extension ProtoPurchaseOrderLine {
    fileprivate init(_ line: PurchaseOrderLine) {
        self.init()
        sku = line.sku.text
        unit = line.measure.unit
        decimals = Int32(line.measure.decimals)
        ordered = line.ordered
        surplus = line.surplus
        received = line.received
        rejected = line.rejected
        cancelled = line.cancelled
        self.open = line.open
        if let value = line.cost { cost = value }
        invoiced = line.invoiced
        invoicedCost = line.invoicedCost
        dueCost = line.dueCost
    }
}

extension PurchaseOrderLine {
    fileprivate init?(_ proto: ProtoPurchaseOrderLine) {
        guard let sku = SKU(proto.sku) else { return nil }
        self.init(sku: sku, ordered: proto.ordered, cost: proto.hasCost ? proto.cost : nil)
        measure = Measure(unit: proto.unit, decimals: Int(proto.decimals))
        surplus = proto.surplus
        received = proto.received
        rejected = proto.rejected
        cancelled = proto.cancelled
        invoiced = proto.invoiced
        invoicedCost = proto.invoicedCost
        dueCost = proto.dueCost
    }
}

extension ProtoInvoice {
    package init(_ invoice: Invoice) {
        self.init()
        key = invoice.key.text
        supplierID = invoice.supplier.text
        order = invoice.order.description
        locationID = invoice.location.text
        number = invoice.number
        issued = invoice.issued?.description ?? ""
        total = invoice.total.amount
        currency = invoice.total.currency
        bookedUs = invoice.booked.microseconds
    }
}

extension Invoice {
    package init?(_ proto: ProtoInvoice) {
        guard let key = InvoiceKey(proto.key), let supplier = SupplierID(proto.supplierID),
            let order = PurchaseOrderID(proto.order), let location = LocationID(proto.locationID)
        else { return nil }
        self.init(
            key: key,
            supplier: supplier,
            order: order,
            location: location,
            number: proto.number,
            issued: CalendarDate(proto.issued),
            total: Money(amount: proto.total, currency: proto.currency),
            booked: LogTime(microseconds: proto.bookedUs)
        )
    }
}

extension ProtoReorderPoint {
    package init(_ point: ReorderPoint) {
        self.init()
        sku = point.sku.text
        locationID = point.location.text
        minimum = point.minimum
        maximum = point.maximum
    }
}

extension ReorderPoint {
    package init?(_ proto: ProtoReorderPoint) {
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID) else {
            return nil
        }
        self.init(sku: sku, location: location, minimum: proto.minimum, maximum: proto.maximum)
    }
}
