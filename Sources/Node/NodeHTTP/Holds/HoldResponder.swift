import Access
import Carts
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

/// Handles the requests with which carts take and change holds, and move or cancel their orders.
///
/// Shoppers have no accounts. A hold belongs to the ``CartToken`` of the cart that took it, and appears not to exist to
/// anyone without that secret. Cross-origin requests are rejected.
final class HoldResponder: Sendable {
    private let carts: CartService
    private let directory: MeasureDirectory
    private let limits: HTTPLimits

    init(carts: CartService, directory: MeasureDirectory, limits: HTTPLimits) {
        self.directory = directory
        self.carts = carts
        self.limits = limits
    }

    /// Handles a request for ``Route/holds`` or ``Route/hold``.
    func respond(to request: HTTPRequest, _ target: RequestTarget) async -> Reply {
        do throws(HTTPProblem) {
            guard request.method == .POST else { throw .methodNotAllowed(target.route) }
            try request.checkSendsJSON()
            _ = try ReadQuery(target, limits)
            return try await answer(
                try await request.body(upTo: limits.bodyBytesMax),
                target,
                directory,
                caller: request[header: HTTPCaller.nameField],
                address: RequestOrigin(request).address
            )
        } catch {
            return error.reply
        }
    }

    private func answer(
        _ bytes: ByteBuffer,
        _ target: RequestTarget,
        _ measures: MeasureDirectory,
        caller: String?,
        address: IPAddress?
    ) async throws(HTTPProblem) -> Reply {
        var action = HoldAction.take
        var id: ReservationID?
        if target.route == .hold { (action, id) = try HoldAction.parse(target.segments.first) }
        let body = try HoldBody(bytes, action)
        let command = try HoldCommand.request(action, id, body, of: caller, measures, limits)
        let deadline = NIODeadline.now() + limits.writeTimeout
        let cart = Cart(owner: body.owner, isVisitor: caller == nil, address: address)
        let result: SubmitResult
        do throws(CartRefusal) {
            result = try await carts.submit(command, of: cart, deadline: deadline)
        } catch {
            throw HTTPProblem(error)
        }
        let answer = try result.acceptedAnswer()
        guard case .reservation(let reservation) = answer.outcome else {
            preconditionFailure("a reservation command's outcome is a reservation")
        }
        return Self.reply(reservation, answer, action, measures)
    }

    /// Builds `{"hold":{…},"time":…,"position":…,"replayed":…}`; clients compare `expireTime` with `time`.
    private static func reply(
        _ reservation: Reservation,
        _ answer: Answer,
        _ action: HoldAction,
        _ measures: MeasureDirectory
    ) -> Reply {
        var body = ByteBufferAllocator().buffer(capacity: 1_024)
        body.writeLiteral("{\"hold\":")
        body.writeReservation(reservation, measures: measures)
        body.writeStaticString(",")
        body.writeCommitFields(of: answer)
        body.writeStaticString("}\n")
        let status = action == .take ? 201 : 200
        var reply = Reply(status: status, contentType: "application/json", body: body)
        reply.fields.append(("estoque-position", "\(answer.position.rawValue)"))
        if action == .take {
            reply.fields.append(("location", "/v1/reservations/\(reservation.id.text)"))
        }
        return reply
    }
}
