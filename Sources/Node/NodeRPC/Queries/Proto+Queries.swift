import Ledger
import LedgerAPI
import LedgerQueries

/// Conversion of history queries from protobuf.
extension HistoryQuery {
    init(_ proto: ProtoListHistoryRequest) throws(InvalidRequest) {
        self.init(
            try Subject(proto.subject),
            order: proto.oldestFirst ? .oldestFirst : .newestFirst,
            from: proto.fromTimeUs == 0 ? nil : LogTime(microseconds: proto.fromTimeUs),
            until: proto.untilTimeUs == 0 ? nil : LogTime(microseconds: proto.untilTimeUs),
            pageSize: sizeOrDefault(proto.pageSize),
            pageToken: proto.pageToken.isEmpty ? nil : proto.pageToken
        )
        guard !proto.kinds.isEmpty else { return }
        let known = JournalRow.Kind.allCases.filter { proto.kinds.contains($0.word) }
        guard known.count == Set(proto.kinds).count else {
            let rule = "must be kinds of journal entry, such as RECEIVE"
            throw InvalidRequest(violations: [FieldViolation(field: "kinds", description: rule)])
        }
        kinds = Set(known)
    }
}

extension HistoryQuery.Subject {
    init(_ proto: ProtoListHistoryRequest.OneOf_Subject?) throws(InvalidRequest) {
        switch proto {
        case nil: self = .all
        case .sku(let text): self = .item(try identifier(text, "sku"))
        case .locationID(let text): self = .location(try identifier(text, "location_id"))
        case .level(let key):
            self = .level(
                try identifier(key.sku, "level.sku"),
                try identifier(key.locationID, "level.location_id")
            )
        case .reservationID(let text): self = .reservation(try identifier(text, "reservation_id"))
        case .document(let text): self = .document(try identifier(text, "document"))
        case .requestID(let text): self = .request(try identifier(text, "request_id"))
        case .saleID(let text): self = .sale(try identifier(text, "sale_id"))
        case .transferID(let text): self = .transfer(try identifier(text, "transfer_id"))
        }
    }
}

extension ItemSearch {
    init(_ proto: ProtoSearchItemsRequest) {
        self.init(
            text: proto.text.isEmpty ? nil : proto.text,
            skuPrefix: proto.skuPrefix.isEmpty ? nil : proto.skuPrefix,
            includesArchived: proto.includeArchived,
            pageSize: sizeOrDefault(proto.pageSize),
            pageToken: proto.pageToken.isEmpty ? nil : proto.pageToken
        )
        product = proto.product.isEmpty ? nil : proto.product
        groupsProducts = proto.groupProducts
        scaleLabels = proto.scaleLabels
    }
}

extension LedgerTable {
    init(_ proto: ProtoListTableRequest.Table) throws(InvalidRequest) {
        switch proto {
        case .locations: self = .locations
        case .offers: self = .offers
        case .levels: self = .levels
        case .reservations: self = .reservations
        case .transfers: self = .transfers
        case .unspecified: throw InvalidRequest(field: "table", "is required")
        case .UNRECOGNIZED(let number):
            throw InvalidRequest(field: "table", "\(number) is not a known table")
        }
    }
}

extension ProtoListTableResponse {
    mutating func setRows(_ rows: LedgerTableRows) {
        switch rows {
        case .locations(let rows): locations = rows.map(ProtoLocation.init)
        case .offers(let rows): offers = rows.map(ProtoOffer.init)
        case .levels(let rows): levels = rows.map(ProtoStockLevel.init)
        case .reservations(let rows): reservations = rows.map(ProtoReservation.withRecipient)
        case .transfers(let rows): transfers = rows.map(ProtoTransfer.init)
        }
    }
}

/// Conversion of journal rows to protobuf.
extension ProtoJournalEntry {
    init(_ entry: HistoryEntry, measure: (SKU) -> Measure) {
        self.init()
        let row = entry.row
        sequence = row.sequence
        position = row.position.rawValue
        logTimeUs = row.logTime.microseconds
        kind = row.kind.word
        reason = row.reason?.text ?? ""
        document = row.document?.text ?? ""
        saleID = row.saleID?.text ?? ""
        movements = entry.movements.map(ProtoMovement.init)
        switch row.cause {
        case .request(let id, digest: _, let actor, let outcome):
            requestID = id.text
            self.actor = actor.text
            set(outcome, of: row, measure)
        case .part(of: let id, let index, let actor, let outcome):
            requestID = id.text
            batchIndex = UInt32(clamping: index)
            self.actor = actor.text
            set(outcome, of: row, measure)
        case .expiry(let reservation):
            expired = ProtoReservation(reservation)
        case .fact(let trace, let actor, let outcome):
            fact = ProtoFactTrace(trace)
            self.actor = actor.text
            set(outcome, of: row, measure)
        case .cure(let reservation, let mark):
            cured = ProtoReservation(reservation)
            curedBy = ProtoFactMark(mark)
        }
    }

    private mutating func set(_ outcome: Outcome, of row: JournalRow, _ measure: (SKU) -> Measure) {
        if case .refused(let refusal) = outcome {
            refused = ProtoProblem(Problem(refusal, measure: measure))
        } else {
            answer = ProtoAnswer(
                Answer(position: row.position, logTime: row.logTime, outcome: outcome.withoutCosts)
            )
            if case .reservation(let order) = outcome, order.recipient != nil {
                answer.reservation = .withRecipient(order)
            }
        }
    }
}

extension ProtoMovement {
    init(_ named: NamedMovement) {
        self.init()
        let movement = named.movement
        sku = named.sku.text
        locationID = named.location.text
        change.onHand = movement.onHand
        change.reserved = movement.reserved
        change.allotted = movement.allotted
        change.unavailable = movement.unavailable
        change.incoming = movement.incoming
        balance.onHand = movement.after.onHand
        balance.reserved = movement.after.reserved
        balance.allotted = movement.after.allotted
        balance.unavailable = movement.after.unavailable
        balance.incoming = movement.after.incoming
        version = movement.after.version
        safetyStock = movement.after.safetyStock
    }
}
