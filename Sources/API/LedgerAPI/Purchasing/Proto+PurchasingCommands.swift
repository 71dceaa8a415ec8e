import Ledger

/// Converts the purchasing commands to and from their protobuf messages.
extension ProtoSetSupplierRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetSupplier {
        SetSupplier(
            supplier: reader.identifier(supplierID, "supplier_id"),
            name: hasName ? name : nil,
            taxID: hasTaxID ? taxID : nil,
            contact: hasContact ? contact : nil,
            currency: hasCurrency ? currency : nil,
            leadDays: hasLeadDays ? leadDays : nil,
            tolerance: hasTolerance ? tolerance : nil,
            items: items.enumerated().map { index, item in
                SupplierItem(item, sku: reader.identifier(item.sku, "items[\(index)].sku"))
            },
            removing: removing.enumerated().map { index, sku in
                reader.identifier(sku, "removing[\(index)]")
            },
            expectedVersion: hasExpectedVersion ? expectedVersion : nil
        )
    }

    init(_ command: SetSupplier) {
        self.init()
        supplierID = command.supplier.text
        if let value = command.name { name = value }
        if let value = command.taxID { taxID = value }
        if let value = command.contact { contact = value }
        if let value = command.currency { currency = value }
        if let value = command.leadDays { leadDays = value }
        if let value = command.tolerance { tolerance = value }
        items = command.items.map(ProtoSupplierItem.init)
        removing = command.removing.map(\.text)
        if let value = command.expectedVersion { expectedVersion = value }
    }
}

extension ProtoCreatePurchaseOrderRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> CreatePurchaseOrder {
        CreatePurchaseOrder(
            supplier: reader.identifier(supplierID, "supplier_id"),
            location: reader.identifier(locationID, "location_id"),
            lines: reader.purchases(lines),
            expected: reader.optionalDate(expected, "expected"),
            note: note,
            isPlaced: place
        )
    }

    init(_ command: CreatePurchaseOrder) {
        self.init()
        supplierID = command.supplier.text
        locationID = command.location.text
        lines = command.lines.map(ProtoPurchaseLine.init)
        expected = command.expected?.description ?? ""
        note = command.note
        place = command.isPlaced
    }
}

extension ProtoUpdatePurchaseOrderRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> UpdatePurchaseOrder {
        var command = UpdatePurchaseOrder(
            order: reader.purchaseOrder(order),
            lines: lines.isEmpty ? nil : reader.purchases(lines),
            expected: reader.optionalDate(expected, "expected"),
            note: hasNote ? note : nil,
            expectedVersion: hasExpectedVersion ? expectedVersion : nil
        )
        if action != .unspecified {
            command.action = reader.choice(
                action.rawValue,
                "action",
                else: UpdatePurchaseOrder.Action.place
            )
        }
        return command
    }

    init(_ command: UpdatePurchaseOrder) {
        self.init()
        order = command.order.description
        lines = (command.lines ?? []).map(ProtoPurchaseLine.init)
        expected = command.expected?.description ?? ""
        if let value = command.note { note = value }
        action = command.action.flatMap { Action(rawValue: Int($0.rawValue)) } ?? .unspecified
        if let value = command.expectedVersion { expectedVersion = value }
    }
}

extension ProtoReceivePurchaseRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ReceivePurchase {
        ReceivePurchase(
            order: reader.purchaseOrder(order),
            location: reader.identifier(locationID, "location_id"),
            lines: lines.enumerated().map { index, line in
                DeliveryLine(
                    sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                    ok: line.ok,
                    rejected: line.rejected
                )
            },
            closes: closes
        )
    }

    init(_ command: ReceivePurchase) {
        self.init()
        order = command.order.description
        locationID = command.location.text
        lines = command.lines.map { line in
            var proto = ProtoDeliveryLine()
            proto.sku = line.sku.text
            proto.ok = line.ok
            proto.rejected = line.rejected
            return proto
        }
        closes = command.closes
    }
}

extension ProtoBookInvoiceRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> BookInvoice {
        BookInvoice(
            key: reader.identifier(key, "key"),
            supplier: reader.identifier(supplierID, "supplier_id"),
            location: reader.identifier(locationID, "location_id"),
            order: order.isEmpty ? nil : reader.purchaseOrder(order),
            number: number,
            issued: reader.optionalDate(issued, "issued"),
            expected: reader.optionalDate(expected, "expected"),
            currency: currency,
            lines: lines.enumerated().map { index, line in
                InvoiceLine(
                    sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                    quantity: line.quantity,
                    cost: line.cost,
                    code: line.code,
                    packSize: line.packSize,
                    packUnit: line.packUnit
                )
            },
            isFinal: isFinal
        )
    }

    init(_ command: BookInvoice) {
        self.init()
        key = command.key.text
        supplierID = command.supplier.text
        locationID = command.location.text
        order = command.order?.description ?? ""
        number = command.number
        issued = command.issued?.description ?? ""
        expected = command.expected?.description ?? ""
        currency = command.currency
        lines = command.lines.map { line in
            var proto = ProtoInvoiceLine()
            proto.sku = line.sku.text
            proto.quantity = line.quantity
            proto.cost = line.cost
            proto.code = line.code
            proto.packSize = line.packSize
            proto.packUnit = line.packUnit
            return proto
        }
        isFinal = command.isFinal
    }
}

extension ProtoSetReorderPointsRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetReorderPoints {
        SetReorderPoints(
            points: points.enumerated().map { index, point in
                ReorderPoint(
                    sku: reader.identifier(point.sku, "points[\(index)].sku"),
                    location: reader.identifier(point.locationID, "points[\(index)].location_id"),
                    minimum: point.minimum,
                    maximum: point.maximum
                )
            }
        )
    }

    init(_ command: SetReorderPoints) {
        self.init()
        points = command.points.map(ProtoReorderPoint.init)
    }
}

extension ProtoPurchaseLine {
    fileprivate init(_ line: PurchaseLine) {
        self.init()
        sku = line.sku.text
        quantity = line.quantity
        if let value = line.cost { cost = value }
    }
}

extension FieldReader {
    fileprivate mutating func purchases(_ lines: [ProtoPurchaseLine]) -> [PurchaseLine] {
        lines.enumerated().map { index, line in
            PurchaseLine(
                sku: identifier(line.sku, "lines[\(index)].sku"),
                quantity: line.quantity,
                cost: line.hasCost ? line.cost : nil
            )
        }
    }

    fileprivate mutating func purchaseOrder(_ text: String) -> PurchaseOrderID {
        if let id = PurchaseOrderID(text) { return id }
        refuse("order", text.isEmpty ? ViolationText.missing : PurchaseOrderID.form)
        return PurchaseOrderID(number: 0)
    }

    fileprivate mutating func optionalDate(_ text: String, _ path: String) -> CalendarDate? {
        if let date = CalendarDate(text) { return date }
        if !text.isEmpty { refuse(path, CalendarDate.form) }
        return nil
    }
}
