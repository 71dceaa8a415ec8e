import Carts
import HTTPCommon
import Ledger
import LedgerAPI
import NodeInterface
import NodeRoutes

/// Converts a hold request to the gRPC message for the same command, so that both APIs share their validation.
enum HoldCommand {
    /// The actor of an anonymous caller, which the journal records as `anonymous/web`.
    private static let anonymousActor = "web"

    /// Builds the ledger's request from a parsed body, or throws an error that names the invalid fields.
    static func request(
        _ action: HoldAction,
        _ reservation: ReservationID?,
        _ body: HoldBody,
        of caller: String?,
        _ measures: MeasureDirectory,
        _ limits: HTTPLimits
    ) throws(HTTPProblem) -> Ledger.Request {
        let ttl = body.ttlMs ?? limits.holdTTL.rawValue
        do throws(CartRefusal) {
            try checkRanges(action, body, ttl, measures)
        } catch {
            throw HTTPProblem(error)
        }
        var command = ProtoCommand()
        switch action {
        case .take: command.command = .reserve(reserve(body, ttl))
        case .extend:
            var message = ProtoExtendRequest()
            message.reservationID = reservation?.text ?? ""
            message.ttlMs = ttl
            command.command = .extend(withRequestFields(message, body))
        case .confirm:
            var message = ProtoConfirmRequest()
            message.reservationID = reservation?.text ?? ""
            message.orderReference = body.order ?? ""
            if let recipient = body.recipient { message.recipient = ProtoRecipient(recipient) }
            message.expectedPrices = body.expectedPrices.map(ProtoLinePrice.init)
            message.lineTotals = body.lineTotals.map(ProtoLineTotal.init)
            if let shipping = body.shipping { message.shipping = ProtoMoney(shipping) }
            if let discount = body.discount { message.discount = ProtoMoney(discount) }
            command.command = .confirm(withRequestFields(message, body))
        case .move:
            var message = ProtoMoveOrderRequest()
            message.reservationID = reservation?.text ?? ""
            message.destinationLocationID = body.location?.text ?? ""
            command.command = .moveOrder(withRequestFields(message, body))
        case .release:
            var message = ProtoReleaseRequest()
            message.reservationID = reservation?.text ?? ""
            command.command = .release(withRequestFields(message, body))
        }
        do throws(InvalidRequest) {
            var request = try IncomingRequest(command).request
            if let actor = caller.flatMap({ Ledger.Actor($0) }) { request.actor = actor }
            return request
        } catch {
            throw HTTPProblem(error)
        }
    }

    /// Applies some of the cart's rules early, so that an error states the cart's range and not the ledger's wider one.
    private static func checkRanges(
        _ action: HoldAction,
        _ body: HoldBody,
        _ ttl: UInt64,
        _ measures: MeasureDirectory
    ) throws(CartRefusal) {
        try CartRules.checkUUID(body.requestId, field: "request_id")
        try CartRules.checkTTL(Milliseconds(ttl))
        guard action == .take else { return }
        try CartRules.checkLineCount(body.lines.count)
        if let id = body.reservation { try CartRules.checkUUID(id, field: "reservation_id") }
        for (index, line) in body.lines.enumerated() {
            let measure = SKU(line.sku).map { measures[$0] } ?? .piece
            try CartRules.checkQuantity(
                line.quantity,
                in: measure,
                field: "lines[\(index)].quantity"
            )
        }
    }

    private static func reserve(_ body: HoldBody, _ ttl: UInt64) -> ProtoReserveRequest {
        var message = ProtoReserveRequest()
        // Without a reservation id, the hold takes the request's id.
        message.reservationID = body.reservation ?? body.requestId
        message.replacesID = body.replaces ?? ""
        message.owner.kind = .customer
        message.owner.reference = body.owner.reference.text
        message.ttlMs = ttl
        message.placement = .split
        message.mayRequest = body.mayRequest
        message.lines = body.lines
        return withRequestFields(message, body)
    }

    private static func withRequestFields<Message: RequestMessage>(
        _ message: Message,
        _ body: HoldBody
    ) -> Message {
        var message = message
        message.requestID = body.requestId
        message.actor = anonymousActor
        return message
    }
}
