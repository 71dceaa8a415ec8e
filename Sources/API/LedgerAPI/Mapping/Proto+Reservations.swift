import Ledger

/// Converts the reservation commands to and from their protobuf messages.
extension ProtoReserveRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Reserve {
        let lines = reader.mixedLines(self.lines)
        return Reserve(
            reservation: reader.identifier(reservationID, "reservation_id"),
            owner: Owner(
                kind: reader.choice(owner.kind.rawValue, "owner.kind", else: .customer),
                reference: reader.identifier(owner.reference, "owner.reference")
            ),
            lines: lines.placed,
            ttl: Milliseconds(ttlMs),
            replaces: reader.optionalIdentifier(replacesID, "replaces_id"),
            unplaced: lines.unplaced,
            placement: placement == .unspecified
                ? .whole : reader.choice(placement.rawValue, "placement", else: .whole),
            online: online
        )
    }

    init(_ command: Reserve) {
        self.init()
        reservationID = command.reservation.text
        owner = ProtoOwner(command.owner)
        lines =
            command.lines.map(ProtoStockLine.init)
            + command.unplaced.map { line in
                var proto = ProtoStockLine()
                proto.sku = line.sku.text
                proto.quantity = line.quantity
                return proto
            }
        ttlMs = command.ttl.rawValue
        replacesID = command.replaces?.text ?? ""
        switch command.placement {
        // `whole` is the default, so the field stays unset.
        case .whole: break
        case .split: placement = .split
        }
        online = command.online
    }
}

extension ProtoExtendRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Extend {
        Extend(
            reservation: reader.identifier(reservationID, "reservation_id"),
            ttl: Milliseconds(ttlMs)
        )
    }

    init(_ command: Extend) {
        self.init()
        reservationID = command.reservation.text
        ttlMs = command.ttl.rawValue
    }
}

extension ProtoConfirmRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Confirm {
        Confirm(
            reservation: reader.identifier(reservationID, "reservation_id"),
            order: reader.optionalIdentifier(orderReference, "order_reference"),
            recipient: hasRecipient ? recipient.value : nil,
            expectedPrices: expectedPrices.enumerated().map { index, price in
                price.value(&reader, "expected_prices[\(index)]")
            }
        )
    }

    init(_ command: Confirm) {
        self.init()
        reservationID = command.reservation.text
        orderReference = command.order?.text ?? ""
        if let value = command.recipient { recipient = ProtoRecipient(value) }
        expectedPrices = command.expectedPrices.map(ProtoLinePrice.init)
    }
}

extension ProtoFulfillRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Fulfill {
        Fulfill(
            reservation: reader.identifier(reservationID, "reservation_id"),
            lines: reader.lines(lines),
            releasesRest: releasesRest
        )
    }

    init(_ command: Fulfill) {
        self.init()
        reservationID = command.reservation.text
        lines = command.lines.map(ProtoStockLine.init)
        releasesRest = command.releasesRest
    }
}

extension ProtoReleaseRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Release {
        Release(
            reservation: reader.identifier(reservationID, "reservation_id"),
            lines: reader.lines(lines),
            reason: reader.optionalIdentifier(reason, "reason"),
            ifOverdue: ifOverdue
        )
    }

    init(_ command: Release) {
        self.init()
        reservationID = command.reservation.text
        lines = command.lines.map(ProtoStockLine.init)
        reason = command.reason?.text ?? ""
        ifOverdue = command.ifOverdue
    }
}

extension ProtoMarkPaidRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> MarkPaid {
        MarkPaid(
            reservation: reader.identifier(reservationID, "reservation_id"),
            payment: reader.identifier(paymentReference, "payment_reference")
        )
    }

    init(_ command: MarkPaid) {
        self.init()
        reservationID = command.reservation.text
        paymentReference = command.payment.text
    }
}

extension ProtoStockLine {
    init(_ line: StockLine) {
        self.init()
        sku = line.sku.text
        locationID = line.location.text
        quantity = line.quantity
    }
}
