package import Ledger
package import NodeInterface

/// The reason why a node refuses a cart's command without submitting it to the ledger.
package enum CartRefusal: Error, Equatable, Sendable {
    /// A field breaks one of the ``CartRules``; `field` is its name in the gRPC message.
    case invalid(field: String, String)
    /// There is no such hold, or it belongs to another owner.
    case holdNotFound(ReservationID)
    /// A visitor's hold with this id already exists, with different lines.
    case holdExists
    /// One of the ``VisitorLimits`` is reached; the values are advice for the caller and, for a per-item limit, the
    /// item.
    case tooManyHolds(String, of: SKU?)
    /// The node couldn't read the data that it needs to check the command.
    case unreadable(ReadFailure)
}

/// The limits on a cart's commands, which apply to both gRPC and HTTP.
package enum CartRules {
    /// The maximum number of lines in a hold.
    package static let linesMax = 50
    /// The maximum number of whole units in one line.
    package static let quantityMax: Quantity = 1_000
    /// The longest lifetime that a cart may request for a hold.
    package static let ttlMax = Milliseconds(1_800_000)

    /// Validates a cart's request and binds it to `owner`; also returns the existing hold that it changes, if any.
    static func restrict(
        _ request: Request,
        to owner: Owner,
        isVisitor: Bool,
        _ measures: MeasureDirectory
    ) throws(CartRefusal) -> (request: Request, changes: ReservationID?) {
        try checkUUID(request.id.text, field: "request_id")
        var request = request
        let changed: ReservationID
        switch request.command {
        case .reserve(let reserve):
            // The ledger itself checks the owner of a hold that is replaced.
            request.command = .reserve(try restrict(reserve, to: owner, measures))
            return (request, nil)
        case .extend(let extend):
            try checkTTL(extend.ttl)
            changed = extend.reservation
        case .confirm(let confirm):
            // Otherwise a visitor could take a number that the shop needs next, or that somebody else has paid for.
            guard confirm.order == nil || (confirm.recipient == nil && !isVisitor) else {
                throw .invalid(
                    field: "order_reference",
                    "must be omitted by a visitor, and with a recipient, because the ledger assigns the order number"
                )
            }
            let amounts = [
                ("line_totals", !confirm.lineTotals.isEmpty), ("shipping", confirm.shipping != nil),
                ("discount", confirm.discount != nil),
            ]
            for (field, isGiven) in amounts where isGiven && isVisitor {
                throw .invalid(
                    field: field,
                    "must be omitted by a visitor, because only the shop sets amounts"
                )
            }
            changed = confirm.reservation
        case .release(var release):
            guard release.lines.isEmpty else {
                throw .invalid(
                    field: "lines",
                    "must be omitted, because a cart releases a whole hold"
                )
            }
            try checkUnset(release.force, field: "force")
            try checkUnset(release.ifOverdue, field: "if_overdue")
            // This reason also makes the cancellation of an order wait for its store.
            release.reason = .cart
            request.command = .release(release)
            changed = release.reservation
        case .moveOrder(var move):
            try checkUnset(!move.lines.isEmpty, field: "lines")
            try checkUnset(move.bringsGoods, field: "brings_goods")
            try checkUnset(move.force, field: "force")
            move.byCustomer = true
            request.command = .moveOrder(move)
            changed = move.reservation
        default:
            throw .invalid(
                field: "command",
                "of a cart must be Reserve, Extend, Confirm, MoveOrder or Release"
            )
        }
        try checkUUID(changed.text, field: "reservation_id")
        return (request, changed)
    }

    private static func restrict(
        _ reserve: Reserve,
        to owner: Owner,
        _ measures: MeasureDirectory
    ) throws(CartRefusal) -> Reserve {
        let lines =
            reserve.lines.map { ($0.sku, $0.quantity) }
            + reserve.unplaced.map { ($0.sku, $0.quantity) }
        try checkTTL(reserve.ttl)
        try checkLineCount(lines.count)
        try checkUUID(reserve.reservation.text, field: "reservation_id")
        for (sku, quantity) in lines {
            try checkQuantity(quantity, in: measures[sku], field: "lines.quantity")
        }
        guard reserve.owner.kind == .customer else {
            throw .invalid(field: "owner.kind", "of a cart must be CUSTOMER")
        }
        var reserve = reserve
        reserve.owner = owner
        // Mark the hold as online, so that it can't take the safety stock kept for customers in the store.
        reserve.online = true
        return reserve
    }

    private static func checkUnset(_ isSet: Bool, field: String) throws(CartRefusal) {
        guard isSet else { return }
        throw .invalid(field: field, "must be omitted by a cart, because only staff may set it")
    }

    /// Requires a UUID, because ids that people choose can be guessed.
    package static func checkUUID(_ text: String, field: String) throws(CartRefusal) {
        guard RequestID(text)?.uuid != nil else {
            throw .invalid(field: field, "must be a UUID in lower case")
        }
    }

    package static func checkTTL(_ ttl: Milliseconds) throws(CartRefusal) {
        guard 1...ttlMax.rawValue ~= ttl.rawValue else {
            throw .invalid(field: "ttl_ms", "must be 1 to \(ttlMax.rawValue)")
        }
    }

    package static func checkLineCount(_ count: Int) throws(CartRefusal) {
        guard 1...linesMax ~= count else {
            throw .invalid(field: "lines", "must be 1 to \(linesMax)")
        }
    }

    package static func checkQuantity(
        _ quantity: Quantity,
        in measure: Measure,
        field: String
    ) throws(CartRefusal) {
        let most = measure.steps(wholeUnits: quantityMax)
        guard quantity <= most else {
            let units = measure.isMeasured ? ", which is \(quantityMax) \(measure.unit)" : ""
            throw .invalid(field: field, "must be at most \(most)\(units)")
        }
    }
}
