import Bytes

extension SetOpeningCost {
    func write(to bytes: inout [UInt8]) {
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(identifier: line.location)
            bytes.append(money: line.cost)
            bytes.append(signed: line.per)
        }
        bytes.append(bool: revalues)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.list(ofAtLeast: 7, bytes) { cursor throws(LedgerCodecError) in
            Line(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                cost: try cursor.money(bytes),
                per: try cursor.signed(bytes)
            )
        }
        revalues = try cursor.bool(bytes)
        document = try cursor.identifierIfAny(bytes)
    }
}

extension BookInvoice {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: key)
        bytes.append(identifier: supplier)
        bytes.append(identifier: location)
        bytes.append(numberIfAny: order?.number)
        bytes.append(text: number)
        bytes.append(dateIfAny: issued)
        bytes.append(dateIfAny: expected)
        bytes.append(text: currency)
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(signed: line.quantity)
            bytes.append(signed: line.cost)
            bytes.append(text: line.code)
            bytes.append(signed: line.packSize)
            bytes.append(text: line.packUnit)
        }
        bytes.append(bool: isFinal)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        key = try cursor.identifier(bytes)
        supplier = try cursor.identifier(bytes)
        location = try cursor.identifier(bytes)
        order = try cursor.numberIfAny(bytes).map(PurchaseOrderID.init(number:))
        number = try cursor.text(bytes)
        issued = try cursor.dateIfAny(bytes)
        expected = try cursor.dateIfAny(bytes)
        currency = try cursor.text(bytes)
        lines = try cursor.list(ofAtLeast: 6, bytes) { cursor throws(LedgerCodecError) in
            InvoiceLine(
                sku: try cursor.identifier(bytes),
                quantity: try cursor.signed(bytes),
                cost: try cursor.signed(bytes),
                code: try cursor.text(bytes),
                packSize: try cursor.signed(bytes),
                packUnit: try cursor.text(bytes)
            )
        }
        isFinal = try cursor.bool(bytes)
    }
}

extension CreatePurchaseOrder {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: supplier)
        bytes.append(identifier: location)
        bytes.append(purchaseLines: lines)
        bytes.append(dateIfAny: expected)
        bytes.append(text: note)
        bytes.append(bool: isPlaced)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        supplier = try cursor.identifier(bytes)
        location = try cursor.identifier(bytes)
        lines = try cursor.purchaseLines(bytes)
        expected = try cursor.dateIfAny(bytes)
        note = try cursor.text(bytes)
        isPlaced = try cursor.bool(bytes)
    }
}

extension ReceivePurchase {
    func write(to bytes: inout [UInt8]) {
        bytes.append(orderID: order)
        bytes.append(identifier: location)
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(signed: line.ok)
            bytes.append(signed: line.rejected)
        }
        bytes.append(bool: closes)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        order = try cursor.orderID(bytes)
        location = try cursor.identifier(bytes)
        lines = try cursor.list(ofAtLeast: 4, bytes) { cursor throws(LedgerCodecError) in
            DeliveryLine(
                sku: try cursor.identifier(bytes),
                ok: try cursor.signed(bytes),
                rejected: try cursor.signed(bytes)
            )
        }
        closes = try cursor.bool(bytes)
    }
}

extension SetReorderPoints {
    func write(to bytes: inout [UInt8]) {
        bytes.append(count: points.count)
        for point in points {
            bytes.append(identifier: point.sku)
            bytes.append(identifier: point.location)
            bytes.append(signed: point.minimum)
            bytes.append(signed: point.maximum)
        }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        points = try cursor.list(ofAtLeast: 6, bytes) { cursor throws(LedgerCodecError) in
            ReorderPoint(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                minimum: try cursor.signed(bytes),
                maximum: try cursor.signed(bytes)
            )
        }
    }
}

extension SetSupplier {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: supplier)
        for text in [name, taxID, contact, currency] { bytes.append(givenText: text) }
        bytes.append(numberIfAny: leadDays)
        bytes.append(numberIfAny: tolerance)
        bytes.append(supplierItems: items)
        bytes.append(identifiers: removing)
        bytes.append(versionIfAny: expectedVersion)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        supplier = try cursor.identifier(bytes)
        name = try cursor.givenText(bytes)
        taxID = try cursor.givenText(bytes)
        contact = try cursor.givenText(bytes)
        currency = try cursor.givenText(bytes)
        leadDays = try cursor.numberIfAny(bytes)
        tolerance = try cursor.numberIfAny(bytes)
        items = try cursor.supplierItems(bytes)
        removing = try cursor.identifiers(bytes)
        expectedVersion = try cursor.versionIfAny(bytes)
    }
}

extension UpdatePurchaseOrder {
    func write(to bytes: inout [UInt8]) {
        bytes.append(orderID: order)
        bytes.append(bool: lines != nil)
        if let lines { bytes.append(purchaseLines: lines) }
        bytes.append(dateIfAny: expected)
        bytes.append(givenText: note)
        bytes.append(bool: action != nil)
        if let action { bytes.append(action.rawValue) }
        bytes.append(versionIfAny: expectedVersion)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        order = try cursor.orderID(bytes)
        if try cursor.bool(bytes) { lines = try cursor.purchaseLines(bytes) }
        expected = try cursor.dateIfAny(bytes)
        note = try cursor.givenText(bytes)
        if try cursor.bool(bytes) { action = try cursor.enumeration(bytes) as Action }
        expectedVersion = try cursor.versionIfAny(bytes)
    }
}
