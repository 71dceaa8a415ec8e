package import Ledger

/// Converts messages from a node to ledger values.
///
/// Each initializer returns nil for an invalid message, such as one from a newer server with an unknown state.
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
        if proto.hasRouting {
            guard let routed = OrderRouting(proto.routing) else { return nil }
            routing = routed
        }
        if proto.hasBooking {
            guard let stated = OrderBooking(proto.booking) else { return nil }
            booking = stated
        }
        isAtRisk = proto.atRisk
        guard let whole = withAmounts(of: proto) else { return nil }
        self = whole
    }
}

extension Sale {
    package init?(_ proto: ProtoSale) {
        let payment = proto.hasReceipt ? Payment(proto.receipt) : nil
        guard let id = SaleID(proto.saleID), let lines = proto.lines.mapAll(SaleLine.init),
            payment != nil || !proto.hasReceipt,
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
