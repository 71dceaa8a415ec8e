import AgentCore
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface

/// The orders that wait at the store.
extension TillResponder {
    /// Returns a page of the orders, or of those with the query's number, name or contact.
    func pickUps(_ query: ListQuery) async throws(AgentStopped) -> [Reservation] {
        let pattern = query.text.allSatisfy(\.isWhitespace) ? nil : OrderPattern(query.text)
        return try await agent.pickUps(after: query.after, limit: query.limit) {
            pattern?.matches($0) ?? true
        }
    }

    /// Answers with the amounts that a hand-over with the same body would have to charge.
    func quotePickUp(
        of id: String,
        _ value: BodyValue,
        _ measures: MeasureDirectory
    ) async throws -> Reply {
        let request = try TillBody.request(
            .pickUp,
            value,
            about: id,
            id: RequestID(unchecked: "quote"),
            at: agent.location
        ).withPresentSKUs(agent.renames)
        guard case .fulfill(let command) = request.command else { throw HTTPProblem.notFound }
        guard let order = try await agent.pickUp(command.reservation) else {
            throw HTTPProblem(Refusal.reservationNotFound(command.reservation))
        }
        let open = order.lines.filter { $0.location == agent.location && $0.open > 0 }.map {
            StockLine(sku: $0.sku, location: $0.location, quantity: $0.open)
        }
        let isValid = command.lines.allSatisfy { line in
            (1...LedgerLimits.quantityMax).contains(line.quantity)
                && open.contains { $0.sku == line.sku && $0.location == line.location }
        }
        guard isValid else {
            throw HTTPProblem.invalid(
                "lines",
                "must be units that the order has open at this store"
            )
        }
        let handed = command.lines.isEmpty ? open : command.lines
        let after = order.handingOver(handed, prices: request.prices) { measures[$0] }
        var body = ByteBuffer()
        body.writeList("{\"amountDue\":", after.dueForHandedOver) { $0.writePrice($1) }
        body.writeStaticString("}\n")
        return Reply(status: 200, contentType: Self.json, body: body)
    }
}

extension RequestBody<Command> {
    /// The units of an order that staff can't find at this store.
    static let missing = Self("ReportMissingRequest") { body in
        .reportMissing(ReportMissing(reservation: body.subject(), lines: body.stockLines()))
    }
}
