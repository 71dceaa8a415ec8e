import Ledger

/// Converts `Reserve` to and from its message, whose one list holds both the placed and the unplaced lines.
extension ProtoReserveRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Reserve {
        let lines = reader.mixedLines(self.lines)
        return Reserve(
            reservation: reader.identifier(reservationID, "reservation_id"),
            owner: Owner(owner, &reader, at: "owner."),
            lines: lines.placed,
            ttl: Milliseconds(ttlMs),
            replaces: reader.optionalIdentifier(replacesID, "replaces_id"),
            unplaced: lines.unplaced,
            placement: placement == .unspecified
                ? .whole : reader.choice(placement.rawValue, "placement", else: .whole),
            online: online,
            mayRequest: mayRequest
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
        mayRequest = command.mayRequest
    }
}
