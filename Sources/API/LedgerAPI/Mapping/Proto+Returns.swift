import Ledger

/// Converts returns and stock counts to and from their protobuf messages.
extension ProtoReturnRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ReturnGoods {
        let origin: ReturnGoods.Origin =
            switch self.origin {
            case .saleID(let id): .sale(reader.identifier(id, "sale_id"))
            case .reservationID(let id): .reservation(reader.identifier(id, "reservation_id"))
            case nil: .sale(reader.identifier("", "sale_id"))
            }
        let lines = self.lines.enumerated().map { index, line in
            ReturnLine(
                sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                soldAt: reader.identifier(
                    line.soldAtLocationID,
                    "lines[\(index)].sold_at_location_id"
                ),
                quantity: line.quantity,
                location: reader.optionalIdentifier(
                    line.locationID,
                    "lines[\(index)].location_id"
                )
            )
        }
        return ReturnGoods(
            origin: origin,
            lines: lines,
            disposition: reader.choice(
                disposition.rawValue,
                "disposition",
                else: .restock
            ),
            reason: reader.optionalIdentifier(reason, "reason"),
            document: reader.optionalIdentifier(document, "document"),
            returnID: reader.optionalIdentifier(returnID, "return_id"),
            refund: hasRefund ? refund.value(&reader, "refund") : nil
        )
    }

    init(_ command: ReturnGoods) {
        self.init()
        switch command.origin {
        case .sale(let id): saleID = id.text
        case .reservation(let id): reservationID = id.text
        }
        lines = command.lines.map { line in
            var proto = ProtoReturnLine()
            proto.sku = line.sku.text
            proto.soldAtLocationID = line.soldAt.text
            proto.quantity = line.quantity
            proto.locationID = line.location?.text ?? ""
            return proto
        }
        disposition = .init(matching: command.disposition)
        reason = command.reason?.text ?? ""
        document = command.document?.text ?? ""
        returnID = command.returnID?.text ?? ""
        if let payment = command.refund { refund = ProtoPayment(payment) }
    }
}

extension ProtoCountRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Count {
        let lines = self.lines.enumerated().map { index, line in
            CountLine(
                sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                location: reader.identifier(
                    line.locationID,
                    "lines[\(index)].location_id"
                ),
                counted: line.counted,
                book: line.book,
                bookVersion: line.hasBookVersion ? line.bookVersion : nil
            )
        }
        return Count(
            lines: lines,
            document: reader.optionalIdentifier(document, "document"),
            really: really
        )
    }

    init(_ command: Count) {
        self.init()
        really = command.really
        lines = command.lines.map { line in
            var proto = ProtoCountLine()
            proto.sku = line.sku.text
            proto.locationID = line.location.text
            proto.counted = line.counted
            proto.book = line.book
            if let version = line.bookVersion { proto.bookVersion = version }
            return proto
        }
        document = command.document?.text ?? ""
    }
}
