import Ledger

/// Converts a return to and from its message, whose origin is a oneof.
extension ProtoReturnRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ReturnGoods {
        let origin: ReturnGoods.Origin =
            switch self.origin {
            case .saleID(let id): .sale(reader.identifier(id, "sale_id"))
            case .reservationID(let id): .reservation(reader.identifier(id, "reservation_id"))
            case nil: .sale(reader.identifier("", "sale_id"))
            }
        return ReturnGoods(
            origin: origin,
            lines: lines.enumerated().map { ReturnLine($1, &reader, at: "lines[\($0)].") },
            disposition: reader.choice(
                disposition.rawValue,
                "disposition",
                else: .restock
            ),
            reason: reader.optionalIdentifier(reason, "reason"),
            document: reader.optionalIdentifier(document, "document"),
            returnID: reader.optionalIdentifier(returnID, "return_id"),
            refund: hasRefund ? Payment(refund, &reader, at: "refund.") : nil,
            voids: voids
        )
    }

    init(_ command: ReturnGoods) {
        self.init()
        switch command.origin {
        case .sale(let id): saleID = id.text
        case .reservation(let id): reservationID = id.text
        }
        lines = command.lines.map(ProtoReturnLine.init)
        disposition = .init(matching: command.disposition)
        reason = command.reason?.text ?? ""
        document = command.document?.text ?? ""
        returnID = command.returnID?.text ?? ""
        if let payment = command.refund { refund = ProtoPayment(payment) }
        voids = command.voids
    }
}
