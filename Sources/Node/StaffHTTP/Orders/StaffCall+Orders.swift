import Access
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

/// The handlers of the routes with which staff find orders and sales, and erase or export a customer.
///
/// Every read is linearizable, because staff hand over goods or money on the strength of it.
extension StaffCall {
    func order(numbered text: String) async throws(HTTPProblem) -> ByteBuffer {
        guard let number = Reference(OrderNumber.trimmed(text)) else { throw .notFound }
        let found = try await find(number)
        var order = found?.order
        if case .sale? = found { order = try await orderBehindSale(number) }
        guard let order else {
            throw HTTPProblem(.reservationNotFound, detail: "no order has this number")
        }
        var body = ByteBuffer()
        body.writeReservation(order, namesRecipient: true, measures: measures)
        return body
    }

    func saleOrOrder(numbered text: String?) async throws(HTTPProblem) -> ByteBuffer {
        guard let text else { throw .invalid("number", "is required") }
        var body = ByteBuffer()
        switch try await find(try Parameter.identifier(OrderNumber.trimmed(text), "number")) {
        case .sale(let sale)?:
            body.writeStaticString("{\"sale\":")
            body.writeSale(sale, measures: measures)
        case .order(let order)?:
            body.writeStaticString("{\"order\":")
            body.writeReservation(order, namesRecipient: true, measures: measures)
        case nil: throw HTTPProblem(LedgerAPI.Problem.unknownNumber(text))
        }
        body.writeStaticString("}")
        return body
    }

    private func find(_ number: Reference) async throws(HTTPProblem) -> FoundSale? {
        let read = try await queries.findSale(
            number.text,
            .linearizable,
            .now() + limits.readTimeout
        )
        return try read.mapError(HTTPProblem.init(linearizable:)).get().value?.shown(to: grant)
    }

    /// Returns the order whose number is also a sale's id or receipt number.
    private func orderBehindSale(_ number: Reference) async throws(HTTPProblem) -> Reservation? {
        let (queries, deadline) = (try queries, NIODeadline.now() + limits.readTimeout)
        let read = await withCheckedContinuation { continuation in
            queries.findOrder(number.text, consistency: .linearizable, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
        return try read.mapError(HTTPProblem.init(linearizable:)).get().value?.shown(to: grant)
    }

    func orderPolicy() async throws(HTTPProblem) -> JSONValue {
        let policy = try await find(.orderPolicy, .linearizable)
        return [
            "unpaidMinutes": .integer(Int64(policy?.unpaidMinutes ?? 0)),
            "recipientDays": .integer(Int64(policy?.recipientDays ?? 0)),
        ]
    }

    /// Reads the customer from the body, where no access log records a contact.
    private func customer() async throws(HTTPProblem) -> CustomerKey {
        try RequestBody.customer.parse(try await body())
    }

    func eraseCustomer() async throws(HTTPProblem) -> JSONValue {
        try checkAllows(.erase)
        let customer = try await customer()
        switch await node.eraseCustomer(
            customer,
            by: actor,
            using: try queries,
            .now() + limits.writeTimeout
        ) {
        case .success(let erasure):
            let facts = [
                "orders": "\(erasure.orders.count)", "position": "\(erasure.position.rawValue)",
            ]
            log?.audit("customer erased", facts, by: grant?.name, from: origin)
            let orders = JSONValue.array(erasure.orders.map { .string($0.text) })
            return ["erasedOrders": orders, "position": .number(erasure.position.rawValue)]
        case .failure(.query(let failure)): throw HTTPProblem(linearizable: failure)
        case .failure(.write(let result)):
            _ = try result.acceptedAnswer()
            preconditionFailure("a failed write has no accepted answer")
        }
    }

    func exportCustomer() async throws(HTTPProblem) -> ByteBuffer {
        let customer = try await customer()
        let read = try await queries.exportCustomer(customer, .now() + limits.writeTimeout)
        let orders = try read.mapError(HTTPProblem.init(linearizable:)).get().value
        log?.audit(
            "customer exported",
            ["orders": "\(orders.count)"],
            by: grant?.name,
            from: origin
        )
        var body = ByteBuffer()
        body.writeList("{\"orders\":", orders) {
            $0.writeReservation($1.shown(to: grant), namesRecipient: true, measures: measures)
        }
        body.writeStaticString("}")
        return body
    }
}

extension HTTPProblem {
    /// Converts the failure of a query whose client named no position, so that a lagging database counts as overload.
    fileprivate init(linearizable failure: QueryFailure) {
        let problem = HTTPProblem(failure)
        self = problem.reason == .sessionAhead ? HTTPProblem(.overloaded) : problem
    }
}
