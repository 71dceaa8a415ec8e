import Bytes

extension ReturnGoods {
    var hasOptions: Bool { returnID != nil || refund != nil }

    private enum OriginTag: UInt8 {
        case sale = 1
        case reservation = 2
    }

    func write(to bytes: inout [UInt8]) {
        switch origin {
        case .sale(let id):
            bytes.append(OriginTag.sale.rawValue)
            bytes.append(identifier: id)
        case .reservation(let id):
            bytes.append(OriginTag.reservation.rawValue)
            bytes.append(identifier: id)
        }
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(identifier: line.soldAt)
            bytes.append(signed: line.quantity)
            bytes.append(identifierIfAny: line.location)
        }
        bytes.append(disposition.rawValue)
        bytes.append(identifierIfAny: reason)
        bytes.append(identifierIfAny: document)
        guard hasOptions else { return }
        bytes.append(identifierIfAny: returnID)
        bytes.append(paymentIfAny: refund)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        origin =
            switch try cursor.enumeration(bytes) as OriginTag {
            case .sale: .sale(try cursor.identifier(bytes))
            case .reservation: .reservation(try cursor.identifier(bytes))
            }
        lines = try cursor.list(ofAtLeast: 6, bytes) { cursor throws(LedgerCodecError) in
            ReturnLine(
                sku: try cursor.identifier(bytes),
                soldAt: try cursor.identifier(bytes),
                quantity: try cursor.signed(bytes),
                location: try cursor.identifierIfAny(bytes)
            )
        }
        disposition = try cursor.enumeration(bytes)
        reason = try cursor.identifierIfAny(bytes)
        document = try cursor.identifierIfAny(bytes)
        returnID = options ? try cursor.identifierIfAny(bytes) : nil
        refund = options ? try cursor.paymentIfAny(bytes) : nil
    }
}

extension Sell {
    var hasOptions: Bool { sale != nil }

    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: document)
        if let sale { bytes.append(identifier: sale) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        document = try cursor.identifierIfAny(bytes)
        sale = options ? try cursor.identifier(bytes) : nil
    }
}

extension Adjust {
    var hasOptions: Bool { really }

    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: reason)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        reason = try cursor.identifierIfAny(bytes)
        document = try cursor.identifierIfAny(bytes)
        really = options
    }
}

extension Count {
    var hasOptions: Bool { really }

    func write(to bytes: inout [UInt8]) {
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(identifier: line.location)
            bytes.append(signed: line.counted)
            bytes.append(signed: line.book)
            bytes.append(versionIfAny: line.bookVersion)
        }
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.list(ofAtLeast: 7, bytes) { cursor throws(LedgerCodecError) in
            CountLine(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                counted: try cursor.signed(bytes),
                book: try cursor.signed(bytes),
                bookVersion: try cursor.versionIfAny(bytes)
            )
        }
        document = try cursor.identifierIfAny(bytes)
        really = options
    }
}

extension MarkUnavailable {
    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: reason)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        reason = try cursor.identifierIfAny(bytes)
        document = try cursor.identifierIfAny(bytes)
    }
}

extension Receive {
    var hasOptions: Bool { really }

    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        if !costs.isEmpty {
            bytes.appendExtensionMark()
            bytes.append(count: costs.count)
            for cost in costs { bytes.append(priceIfAny: cost) }
        }
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        if try cursor.skipExtensionMark(bytes) {
            costs = try cursor.list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
                try cursor.priceIfAny(bytes)
            }
            guard !costs.isEmpty else { throw .notCanonical }
        }
        document = try cursor.identifierIfAny(bytes)
        really = options
    }
}

extension SetStockPolicy {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: location)
        bytes.append(signedIfAny: safetyStock)
        bytes.append(signedIfAny: backorderLimit)
        bytes.append(versionIfAny: expectedVersion)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        sku = try cursor.identifier(bytes)
        location = try cursor.identifier(bytes)
        safetyStock = try cursor.signedIfAny(bytes)
        backorderLimit = try cursor.signedIfAny(bytes)
        expectedVersion = try cursor.versionIfAny(bytes)
    }
}

extension WriteOff {
    func write(to bytes: inout [UInt8]) {
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: reason)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        lines = try cursor.stockLines(bytes)
        reason = try cursor.identifierIfAny(bytes)
        document = try cursor.identifierIfAny(bytes)
    }
}
