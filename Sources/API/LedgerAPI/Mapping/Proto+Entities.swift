package import Ledger
import SwiftProtobuf

extension SwiftProtobuf.Enum {
    /// Converts a case of a ledger enum to the protobuf enum, which uses the same numbers.
    init(matching value: some RawRepresentable<UInt8>) {
        self = Self(rawValue: Int(value.rawValue)) ?? Self()
    }
}

extension [String: String] {
    init(attributes: [Attribute]) {
        self.init(attributes.map { ($0.name, $0.value) }) { _, last in last }
    }
}

extension ProtoStockLevel {
    package init(_ view: LevelView) {
        self.init(sku: view.sku, location: view.location, level: view.level)
    }

    package init(sku: SKU, location: LocationID, level: StockLevel) {
        self.init()
        self.sku = sku.text
        locationID = location.text
        onHand = level.onHand
        reserved = level.reserved
        allotted = level.allotted
        unavailable = level.unavailable
        incoming = level.incoming
        safetyStock = level.safetyStock
        backorderLimit = level.backorderLimit
        version = level.version
        available = level.available
        availableOnline = level.availableOnline
    }
}

extension ProtoOwner {
    package init(_ owner: Owner) {
        self.init()
        kind = .init(matching: owner.kind)
        reference = owner.reference.text
    }
}

extension ProtoReservation {
    package init(_ reservation: Reservation) {
        self.init()
        reservationID = reservation.id.text
        owner = ProtoOwner(reservation.owner)
        state = .init(matching: reservation.state)
        lines = reservation.lines.map(ProtoReservationLine.init)
        expireTimeUs = reservation.expireTime.microseconds
        maxExpireTimeUs = reservation.maxExpireTime.microseconds
        orderReference = reservation.orderReference?.text ?? ""
        version = reservation.version
        setAmounts(of: reservation)
    }
}

extension ProtoReservationLine {
    package init(_ line: ReservationLine) {
        self.init()
        sku = line.sku.text
        locationID = line.location.text
        requested = line.requested
        fulfilled = line.fulfilled
        released = line.released
        returned = line.returned
    }
}

extension ProtoMoney {
    package init(_ price: Money) {
        self.init()
        amount = price.amount
        currency = price.currency
    }
}

extension ProtoOffer {
    package init(_ offer: Offer) {
        self.init()
        sku = offer.sku.text
        locationID = offer.location.text
        if let price = offer.price { self.price = ProtoMoney(price) }
        attributes = [String: String](attributes: offer.attributes)
        version = offer.version
    }
}

extension ProtoSale {
    package init(_ sale: Sale) {
        self.init()
        saleID = sale.id.text
        lines = sale.lines.map { line in
            var proto = ProtoSaleLine()
            proto.sku = line.sku.text
            proto.locationID = line.location.text
            proto.sold = line.sold
            proto.returned = line.returned
            return proto
        }
        for (index, price) in zip(lines.indices, sale.receipt?.prices ?? []) {
            lines[index].price = ProtoMoney(price)
        }
        for (index, total) in zip(lines.indices, sale.receipt?.totals ?? []) {
            lines[index].total = total
        }
        version = sale.version
        if let payment = sale.receipt?.payment { receipt = ProtoReceipt(payment) }
        refunds = sale.refunds.map(ProtoRefund.init)
    }
}

extension ProtoTransfer {
    package init(_ transfer: Transfer) {
        self.init()
        transferID = transfer.id.text
        fromLocationID = transfer.from.text
        toLocationID = transfer.to.text
        lines = transfer.lines.map { line in
            var proto = ProtoTransferLine()
            proto.sku = line.sku.text
            proto.requested = line.requested
            proto.shipped = line.shipped
            proto.received = line.received
            proto.rejected = line.rejected
            proto.lost = line.lost
            return proto
        }
        state = .init(matching: transfer.state)
        document = transfer.document?.text ?? ""
        version = transfer.version
    }
}
