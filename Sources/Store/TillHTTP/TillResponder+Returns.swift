import AgentCore
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// The routes that a till uses before a return, which ask the ledger while the store is connected.
extension TillResponder {
    func basket(numbered number: Reference) async throws -> FoundBasket {
        switch try await agent.basket(numbered: number) {
        case .found(let found): return found
        case .ambiguous(let violation):
            throw HTTPProblem.invalid(violation.field, violation.description)
        case .unknown(let isChecked):
            var problem = HTTPProblem(
                .saleNotFound,
                detail: isChecked
                    ? "no sale or order has the number \(number)"
                    : "this store has no record of sale \(number), and can't ask the ledger now"
            )
            problem.members = ["checked": .text(isChecked ? "LEDGER" : "STORE")]
            throw problem
        }
    }

    /// Answers with the refund that some units of a sale or an order would get.
    func quoteRefund(_ value: BodyValue, _ measures: MeasureDirectory) async throws -> Reply {
        let request = try TillBody.request(
            .returnGoods,
            value,
            id: RequestID(unchecked: "quote"),
            at: agent.location
        )
        guard case .returnGoods(let goods) = request.command.withPresentSKUs(agent.renames) else {
            throw HTTPProblem.notFound
        }
        guard Set(goods.lines.map(\.sku)).count == goods.lines.count else {
            throw HTTPProblem.invalid("lines", "must not contain the same item twice")
        }
        let found = try await basket(numbered: goods.origin.id)
        switch found.quote(goods.lines) {
        case .refused(let refusal): throw HTTPProblem(refusal.measured { measures[$0] })
        case .refund(let refund):
            var body = ByteBuffer(string: "{\"refund\":")
            body.writePrice(refund)
            body.writeString(",\"checked\":\(found.isChecked)}\n")
            return Reply(status: 200, contentType: Self.json, body: body)
        }
    }
}
