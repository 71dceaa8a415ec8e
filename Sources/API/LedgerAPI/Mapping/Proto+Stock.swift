import Ledger

/// Converts the commands that move stock to and from their protobuf messages.
extension ProtoReceiveRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Receive {
        Receive(
            lines: reader.lines(lines),
            document: reader.optionalIdentifier(document, "document"),
            really: really,
            costs: reader.costs(costs, lineCount: lines.count)
        )
    }

    init(_ command: Receive) {
        self.init()
        really = command.really
        costs = command.costs.enumerated().compactMap(ProtoLineCost.init)
        lines = command.lines.map(ProtoStockLine.init)
        document = command.document?.text ?? ""
    }
}

extension ProtoAdjustRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Adjust {
        Adjust(
            lines: reader.lines(lines),
            reason: reader.optionalIdentifier(reason, "reason"),
            document: reader.optionalIdentifier(document, "document"),
            really: really
        )
    }

    init(_ command: Adjust) {
        self.init()
        really = command.really
        lines = command.lines.map(ProtoStockLine.init)
        reason = command.reason?.text ?? ""
        document = command.document?.text ?? ""
    }
}

extension ProtoSellRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Sell {
        Sell(
            lines: reader.lines(lines),
            document: reader.optionalIdentifier(document, "document"),
            sale: reader.optionalIdentifier(saleID, "sale_id")
        )
    }

    init(_ command: Sell) {
        self.init()
        lines = command.lines.map(ProtoStockLine.init)
        document = command.document?.text ?? ""
        saleID = command.sale?.text ?? ""
    }
}

extension ProtoMarkUnavailableRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> MarkUnavailable {
        MarkUnavailable(
            lines: reader.lines(lines),
            reason: reader.optionalIdentifier(reason, "reason"),
            document: reader.optionalIdentifier(document, "document")
        )
    }

    init(_ command: MarkUnavailable) {
        self.init()
        lines = command.lines.map(ProtoStockLine.init)
        reason = command.reason?.text ?? ""
        document = command.document?.text ?? ""
    }
}

extension ProtoWriteOffRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> WriteOff {
        WriteOff(
            lines: reader.lines(lines),
            reason: reader.optionalIdentifier(reason, "reason"),
            document: reader.optionalIdentifier(document, "document")
        )
    }

    init(_ command: WriteOff) {
        self.init()
        lines = command.lines.map(ProtoStockLine.init)
        reason = command.reason?.text ?? ""
        document = command.document?.text ?? ""
    }
}

extension ProtoSetStockPolicyRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetStockPolicy {
        SetStockPolicy(
            sku: reader.identifier(sku, "sku"),
            location: reader.identifier(locationID, "location_id"),
            safetyStock: hasSafetyStock ? safetyStock : nil,
            backorderLimit: hasBackorderLimit ? backorderLimit : nil,
            expectedVersion: hasExpectedVersion ? expectedVersion : nil
        )
    }

    init(_ command: SetStockPolicy) {
        self.init()
        sku = command.sku.text
        locationID = command.location.text
        if let quantity = command.safetyStock { safetyStock = quantity }
        if let quantity = command.backorderLimit { backorderLimit = quantity }
        if let version = command.expectedVersion { expectedVersion = version }
    }
}
