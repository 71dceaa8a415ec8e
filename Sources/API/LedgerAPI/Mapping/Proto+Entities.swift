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
    package init(sku: SKU, location: LocationID, level: StockLevel) {
        self.init(LevelView(sku: sku, location: location, level: level))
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
        if let routed = reservation.routing { routing = ProtoOrderRouting(routed) }
        if let stated = reservation.booking { booking = ProtoOrderBooking(stated) }
        atRisk = reservation.isAtRisk
    }
}

extension ProtoSale {
    package init(_ sale: Sale) {
        self.init()
        saleID = sale.id.text
        lines = sale.lines.map(ProtoSaleLine.init)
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
