import Bytes

/// Encodes sales, transfers and offers.
extension [UInt8] {
    mutating func append(sale: Sale) {
        if sale.isExtended {
            appendExtensionMark()
            if !sale.costs.isEmpty {
                appendExtensionMark()
                append(costs: sale.costs)
            }
            append(receiptIfAny: sale.receipt)
            append(refunds: sale.refunds)
        }
        append(identifier: sale.id)
        append(count: sale.lines.count)
        for line in sale.lines {
            append(identifier: line.sku)
            append(identifier: line.location)
            append(signed: line.sold)
            append(signed: line.returned)
        }
        append(varint: sale.version)
    }

    mutating func append(transfer: Transfer) {
        append(identifier: transfer.id)
        append(identifier: transfer.from)
        append(identifier: transfer.to)
        append(count: transfer.lines.count)
        for line in transfer.lines {
            append(identifier: line.sku)
            append(signed: line.requested)
            append(signed: line.shipped)
            append(signed: line.received)
            append(signed: line.rejected)
            append(signed: line.lost)
        }
        append(transfer.state.rawValue)
        append(identifierIfAny: transfer.document)
        append(varint: transfer.version)
    }

    mutating func append(offer: Offer) {
        offer.writeValues(to: &self)
        append(varint: offer.version)
    }
}

extension ByteCursor {
    mutating func sale(_ bytes: RawSpan) throws(LedgerCodecError) -> Sale {
        let isExtended = try skipExtensionMark(bytes)
        let hasCosts = isExtended ? try skipExtensionMark(bytes) : false
        let costs = hasCosts ? try costs(bytes) : []
        let receipt = isExtended ? try receiptIfAny(bytes) : nil
        let refunds = isExtended ? try refunds(bytes) : []
        let id: SaleID = try identifier(bytes)
        let lines = try list(ofAtLeast: 6, bytes) { cursor throws(LedgerCodecError) in
            let line = SaleLine(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                sold: try cursor.signed(bytes),
                returned: try cursor.signed(bytes)
            )
            guard (0...LedgerLimits.bucketMax).contains(line.sold),
                (0...line.sold).contains(line.returned)
            else { throw .outOfRange }
            return line
        }
        var sale = Sale(id: id, lines: lines, version: try varint(bytes))
        (sale.receipt, sale.refunds, sale.costs) = (receipt, refunds, costs)
        guard [0, lines.count].contains(costs.count) else { throw .outOfRange }
        guard sale.isExtended == isExtended else { throw .notCanonical }
        return sale
    }

    mutating func transfer(_ bytes: RawSpan) throws(LedgerCodecError) -> Transfer {
        Transfer(
            id: try identifier(bytes),
            from: try identifier(bytes),
            to: try identifier(bytes),
            lines: try transferLines(bytes),
            state: try enumeration(bytes),
            document: try identifierIfAny(bytes),
            version: try varint(bytes)
        )
    }

    private mutating func transferLines(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> [TransferLine] {
        try list(ofAtLeast: 7, bytes) { cursor throws(LedgerCodecError) in
            var line = TransferLine(
                sku: try cursor.identifier(bytes),
                requested: try cursor.signed(bytes)
            )
            line.shipped = try cursor.signed(bytes)
            line.received = try cursor.signed(bytes)
            line.rejected = try cursor.signed(bytes)
            line.lost = try cursor.signed(bytes)
            guard line.isInBounds else { throw .outOfRange }
            return line
        }
    }

    mutating func offer(_ bytes: RawSpan) throws(LedgerCodecError) -> Offer {
        var offer = try Offer(values: &self, bytes)
        offer.version = try varint(bytes)
        return offer
    }
}

extension TransferLine {
    /// Whether `requested ≥ shipped = received + rejected + lost + inTransit` holds, with no negative term.
    var isInBounds: Bool {
        let parts = [requested, shipped, received, rejected, lost]
        return parts.allSatisfy { (0...LedgerLimits.bucketMax).contains($0) }
            && shipped <= requested && inTransit >= 0
    }
}

extension Sale: LedgerRecord {
    /// Whether the sale has fields that releases before ``FeatureVersion/thirdRelease`` can't read.
    var isExtended: Bool { receipt != nil || !refunds.isEmpty || !costs.isEmpty }

    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(sale: self)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Sale {
        var cursor = try ByteCursor(Self.self, bytes)
        let sale = try cursor.sale(bytes)
        try cursor.expectEnd(bytes)
        return sale
    }
}

extension Transfer: LedgerRecord {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(transfer: self)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Transfer {
        var cursor = try ByteCursor(Self.self, bytes)
        let transfer = try cursor.transfer(bytes)
        try cursor.expectEnd(bytes)
        return transfer
    }
}

extension Offer: LedgerRecord {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(offer: self)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Offer {
        var cursor = try ByteCursor(Self.self, bytes)
        let offer = try cursor.offer(bytes)
        try cursor.expectEnd(bytes)
        return offer
    }
}
