import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NIOHTTP1
import NodeInterface
import Synchronization

/// Handles the routes with which staff find orders and sales, read the order policy, and erase or export a customer.
///
/// Only known callers may use them, because order numbers can be guessed and the answers include personal data. Every
/// read is linearizable, because staff hand over goods or money on the strength of it.
final class OrderResponder: Sendable {
    private let node: any LedgerNode
    private let access: WriteAccess
    private let limits: HTTPLimits
    private let log: RequestLog?
    private let inFlight = Atomic<Int>(0)

    init(node: any LedgerNode, access: WriteAccess, limits: HTTPLimits, log: RequestLog?) {
        self.node = node
        self.access = access
        self.limits = limits
        self.log = log
    }

    /// Handles a request whose route is ``Route/isAboutOrders``.
    func respond(to request: HTTPRequest, _ target: RequestTarget) async -> Reply {
        do throws(HTTPProblem) {
            let methods: [HTTPMethod] = target.route.supportsGet ? [.GET, .HEAD] : [.POST]
            guard methods.contains(request.method) else { throw .methodNotAllowed(target.route) }
            let grant = try access.namedGrant(for: request, to: target.route)
            let query = try ReadQuery(target, limits)
            let count = inFlight.add(1, ordering: .relaxed).newValue
            defer { inFlight.subtract(1, ordering: .relaxed) }
            guard count <= limits.writesInFlightMax else { throw HTTPProblem(.overloaded) }
            var body =
                switch target.route {
                case .order: try await order(numbered: try target.name(), for: grant)
                case .findSale: try await saleOrOrder(numbered: query.others["number"], for: grant)
                case .orderPolicy: try await policy()
                case .eraseCustomer: try await erase(request, by: grant)
                case .exportCustomer: try await export(request, for: grant)
                default: preconditionFailure("not a route about orders")
                }
            body.writeStaticString("\n")
            return Reply(status: 200, contentType: "application/json", body: body)
        } catch {
            return error.reply
        }
    }

    private var queries: any LedgerQueryService {
        get throws(HTTPProblem) {
            guard let queries = node as? any LedgerQueryService else {
                throw HTTPProblem(.notReady)
            }
            return queries
        }
    }

    private func order(
        numbered number: Reference,
        for grant: AccessGrant?
    ) async throws(HTTPProblem) -> ByteBuffer {
        guard case .order(let order)? = try await find(number, for: grant) else {
            throw HTTPProblem(.reservationNotFound, detail: "no order has this number")
        }
        var body = ByteBuffer()
        body.writeReservation(order, namesRecipient: true)
        return body
    }

    private func saleOrOrder(
        numbered text: String?,
        for grant: AccessGrant?
    ) async throws(HTTPProblem) -> ByteBuffer {
        guard let text else { throw .invalid("number", "is required") }
        var body = ByteBuffer()
        switch try await find(try Parameter.identifier(text, "number"), for: grant) {
        case .sale(let sale)?:
            body.writeStaticString("{\"sale\":")
            body.writeSale(sale)
        case .order(let order)?:
            body.writeStaticString("{\"order\":")
            body.writeReservation(order, namesRecipient: true)
        case nil: throw HTTPProblem(LedgerAPI.Problem.unknownNumber(text))
        }
        body.writeStaticString("}")
        return body
    }

    private func find(
        _ number: Reference,
        for grant: AccessGrant?
    ) async throws(HTTPProblem) -> FoundSale? {
        let read = try await queries.findSale(
            number.text,
            .linearizable,
            .now() + limits.readTimeout
        )
        return try read.mapError(HTTPProblem.init).get().value?.shown(to: grant)
    }

    private func policy() async throws(HTTPProblem) -> ByteBuffer {
        let read = await withCheckedContinuation { continuation in
            node.find(
                .orderPolicy,
                consistency: .linearizable,
                deadline: .now() + limits.readTimeout
            ) {
                continuation.resume(returning: $0)
            }
        }
        let policy = try read.mapError { HTTPProblem(QueryFailure.read($0)) }.get().value
        var body = ByteBuffer(staticString: "{\"unpaidMinutes\":")
        body.writeDecimal(Int64(policy?.unpaidMinutes ?? 0))
        body.writeNumber("recipientDays", Int64(policy?.recipientDays ?? 0))
        body.writeStaticString("}")
        return body
    }

    /// Reads the customer from the body, where no access log records a contact.
    private func customer(in request: HTTPRequest) async throws(HTTPProblem) -> CustomerKey {
        try request.checkSendsJSON()
        return try CustomerKey(
            try BodyValue.read(try await request.body(upTo: limits.bodyBytesMax))
        )
    }

    private func erase(
        _ request: HTTPRequest,
        by grant: AccessGrant?
    ) async throws(HTTPProblem) -> ByteBuffer {
        let customer = try await customer(in: request)
        let actor = grant?.name ?? WriteResponder.anonymousActor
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
            log?.audit("customer erased", facts, by: grant?.name, from: RequestOrigin(request))
            var body = ByteBuffer()
            body.writeList("{\"erasedOrders\":", erasure.orders) { $0.writeJSONString($1.text) }
            body.writeNumber("position", Int64(clamping: erasure.position.rawValue))
            body.writeStaticString("}")
            return body
        case .failure(.query(let failure)): throw HTTPProblem(failure)
        case .failure(.write(let result)):
            _ = try result.acceptedAnswer()
            preconditionFailure("a failed write has no accepted answer")
        }
    }

    private func export(
        _ request: HTTPRequest,
        for grant: AccessGrant?
    ) async throws(HTTPProblem) -> ByteBuffer {
        let customer = try await customer(in: request)
        let read = try await queries.exportCustomer(customer, .now() + limits.writeTimeout)
        let orders = try read.mapError(HTTPProblem.init).get().value
        log?.audit(
            "customer exported",
            ["orders": "\(orders.count)"],
            by: grant?.name,
            from: RequestOrigin(request)
        )
        var body = ByteBuffer()
        body.writeList("{\"orders\":", orders) {
            $0.writeReservation($1.shown(to: grant), namesRecipient: true)
        }
        body.writeStaticString("}")
        return body
    }
}

extension HTTPProblem {
    /// Converts the failure of a linearizable query.
    fileprivate init(_ failure: QueryFailure) {
        switch ReadResult.Outcome(failure) {
        case .refused(let problem): self = problem
        case .failed(.noQuorum): self.init(.noQuorum)
        case .failed(.notReady): self.init(.notReady)
        case .failed(.volumeMissing): self.init(.volumeMissing)
        // The database hasn't caught up in time, or too many queries are waiting.
        default: self.init(.overloaded)
        }
    }
}
