import Ledger

/// Converts the transfer commands to and from their protobuf messages.
extension ProtoCreateTransferRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> CreateTransfer {
        CreateTransfer(
            transfer: reader.identifier(transferID, "transfer_id"),
            from: reader.identifier(fromLocationID, "from_location_id"),
            to: reader.identifier(toLocationID, "to_location_id"),
            lines: reader.items(lines),
            document: reader.optionalIdentifier(document, "document")
        )
    }

    init(_ command: CreateTransfer) {
        self.init()
        transferID = command.transfer.text
        fromLocationID = command.from.text
        toLocationID = command.to.text
        lines = command.lines.map(ProtoItemLine.init)
        document = command.document?.text ?? ""
    }
}

extension ProtoShipTransferRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ShipTransfer {
        ShipTransfer(
            transfer: reader.identifier(transferID, "transfer_id"),
            lines: reader.items(lines),
            document: reader.optionalIdentifier(document, "document")
        )
    }

    init(_ command: ShipTransfer) {
        self.init()
        transferID = command.transfer.text
        lines = command.lines.map(ProtoItemLine.init)
        document = command.document?.text ?? ""
    }
}

extension ProtoReceiveTransferRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> ReceiveTransfer {
        let lines = self.lines.enumerated().map { index, line in
            ArrivalLine(
                sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                ok: line.ok,
                rejected: line.rejected,
                lost: line.lost
            )
        }
        return ReceiveTransfer(
            transfer: reader.identifier(transferID, "transfer_id"),
            lines: lines,
            document: reader.optionalIdentifier(document, "document")
        )
    }

    init(_ command: ReceiveTransfer) {
        self.init()
        transferID = command.transfer.text
        lines = command.lines.map { line in
            var proto = ProtoArrivalLine()
            proto.sku = line.sku.text
            proto.ok = line.ok
            proto.rejected = line.rejected
            proto.lost = line.lost
            return proto
        }
        document = command.document?.text ?? ""
    }
}

extension ProtoCancelTransferRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> CancelTransfer {
        CancelTransfer(
            transfer: reader.identifier(transferID, "transfer_id"),
            reason: reader.optionalIdentifier(reason, "reason")
        )
    }

    init(_ command: CancelTransfer) {
        self.init()
        transferID = command.transfer.text
        reason = command.reason?.text ?? ""
    }
}

extension ProtoItemLine {
    init(_ line: ItemLine) {
        self.init()
        sku = line.sku.text
        quantity = line.quantity
    }
}

extension FieldReader {
    mutating func items(_ protos: [ProtoItemLine]) -> [ItemLine] {
        protos.enumerated().map { index, proto in
            ItemLine(sku: identifier(proto.sku, "lines[\(index)].sku"), quantity: proto.quantity)
        }
    }
}
