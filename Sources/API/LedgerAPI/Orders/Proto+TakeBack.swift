import Ledger

/// Converts the taking back of a payment, a refund or a waiver to and from its message, whose entry is a oneof.
extension ProtoTakeBackPaymentRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> TakeBackPayment {
        var command = TakeBackPayment(
            reservation: reader.identifier(reservationID, "reservation_id"),
            entry: .waiver,
            reason: reader.optionalIdentifier(reason, "reason")
        )
        switch entry {
        case .payment(let id)?: command.entry = .payment(reader.identifier(id, "payment"))
        case .refund(let id)?: command.entry = .refund(reader.identifier(id, "refund"))
        case .waiver(true)?: break
        case .waiver(false)?, nil:
            reader.refuse("payment", "or refund or waiver is required")
        }
        return command
    }

    init(_ command: TakeBackPayment) {
        self.init()
        reservationID = command.reservation.text
        switch command.entry {
        case .payment(let id): payment = id.text
        case .refund(let id): refund = id.text
        case .waiver: waiver = true
        }
        reason = command.reason?.text ?? ""
    }
}
