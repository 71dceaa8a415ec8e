package import Ledger

/// Converts messages from a node to ledger values.
///
/// Each initializer returns nil for an invalid message, such as one from a newer server with an unknown state.
extension LevelView {
    package init?(_ proto: ProtoStockLevel) {
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID) else {
            return nil
        }
        var level = StockLevel()
        level.onHand = proto.onHand
        level.reserved = proto.reserved
        level.allotted = proto.allotted
        level.unavailable = proto.unavailable
        level.incoming = proto.incoming
        level.safetyStock = proto.safetyStock
        level.backorderLimit = proto.backorderLimit
        level.version = proto.version
        self.init(sku: sku, location: location, level: level)
    }
}

extension Owner {
    package init?(_ proto: ProtoOwner) {
        guard let kind = Kind(number: proto.kind.rawValue),
            let reference = Reference(proto.reference)
        else { return nil }
        self.init(kind: kind, reference: reference)
    }
}

extension Reservation {
    package init?(_ proto: ProtoReservation) {
        guard let id = ReservationID(proto.reservationID),
            let owner = Owner(proto.owner),
            let state = State(number: proto.state.rawValue),
            let lines = proto.lines.mapAll(ReservationLine.init)
        else { return nil }
        let order = Reference(proto.orderReference)
        guard order != nil || proto.orderReference.isEmpty else { return nil }
        self.init(
            id: id,
            owner: owner,
            state: state,
            lines: lines,
            expireTime: LogTime(microseconds: proto.expireTimeUs),
            maxExpireTime: LogTime(microseconds: proto.maxExpireTimeUs),
            orderReference: order,
            version: proto.version
        )
        if proto.hasRecipient { recipient = proto.recipient.value }
        guard let whole = withAmounts(of: proto) else { return nil }
        self = whole
    }
}

extension ReservationLine {
    package init?(_ proto: ProtoReservationLine) {
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID) else {
            return nil
        }
        self.init(sku: sku, location: location, requested: proto.requested)
        fulfilled = proto.fulfilled
        released = proto.released
        returned = proto.returned
    }
}

extension Money {
    init(_ proto: ProtoMoney) { self.init(amount: proto.amount, currency: proto.currency) }
}

extension Offer {
    package init?(_ proto: ProtoOffer) {
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID) else {
            return nil
        }
        self.init(
            sku: sku,
            location: location,
            price: proto.hasPrice ? Money(proto.price) : nil,
            attributes: [Attribute](map: proto.attributes),
            version: proto.version
        )
    }
}

extension Sale {
    package init?(_ proto: ProtoSale) {
        let lines = proto.lines.mapAll { line -> SaleLine? in
            guard let sku = SKU(line.sku), let location = LocationID(line.locationID) else {
                return nil
            }
            return SaleLine(sku: sku, location: location, sold: line.sold, returned: line.returned)
        }
        let payment = Payment(proto.receipt)
        guard let id = SaleID(proto.saleID), let lines, payment != nil || !proto.hasReceipt,
            let refunds = proto.refunds.mapAll(Refund.init)
        else { return nil }
        self.init(id: id, lines: lines, version: proto.version)
        self.refunds = refunds
        let prices = proto.lines.mapAll { $0.hasPrice ? Money($0.price) : nil } ?? []
        if payment != nil || !prices.isEmpty {
            receipt = SaleReceipt(
                prices: prices,
                payment: payment,
                totals: proto.lines.filter(\.hasTotal).map(\.total)
            )
        }
    }
}

extension Transfer {
    package init?(_ proto: ProtoTransfer) {
        let document = Reference(proto.document)
        guard let id = TransferID(proto.transferID),
            let from = LocationID(proto.fromLocationID),
            let to = LocationID(proto.toLocationID),
            let state = State(number: proto.state.rawValue),
            document != nil || proto.document.isEmpty
        else { return nil }
        var lines: [TransferLine] = []
        lines.reserveCapacity(proto.lines.count)
        for line in proto.lines {
            guard let sku = SKU(line.sku) else { return nil }
            var read = TransferLine(sku: sku, requested: line.requested)
            read.shipped = line.shipped
            read.received = line.received
            read.rejected = line.rejected
            read.lost = line.lost
            lines.append(read)
        }
        self.init(
            id: id,
            from: from,
            to: to,
            lines: lines,
            state: state,
            document: document,
            version: proto.version
        )
    }
}

extension RawRepresentable<UInt8> {
    /// Converts a protobuf enum number to the ledger's enum, which uses the same numbers.
    init?(number: Int) {
        guard let value = UInt8(exactly: number) else { return nil }
        self.init(rawValue: value)
    }
}

extension [Attribute] {
    /// Sorts the attributes by the UTF-8 bytes of their names, as the ledger does; Swift's `String` order differs.
    init(map: [String: String]) {
        self = map.map(Attribute.init).sorted { left, right in
            left.name.utf8.lexicographicallyPrecedes(right.name.utf8)
        }
    }
}
