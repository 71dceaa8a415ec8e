import Hummingbird
import Ledger
import LedgerAPI
import Logging
import NIOCore
import Replica
import Synchronization

/// Answers the writes of carts: takes, extends, confirms and gives back holds, through the log.
///
/// There are no accounts. A hold belongs to the secret of the cart that took it (``CartToken``), and who
/// doesn't know that finds no such hold. Pages of other origins are turned away.
final class HoldResponder: Sendable {
    private let node: any LedgerNode
    private let limits: HTTPLimits
    /// Nil where callers without a name have no limits of their own.
    private let visitors: VisitorDesk?
    private let inFlight = Atomic<Int>(0)

    init(node: any LedgerNode, limits: HTTPLimits, logger: Logger) {
        self.node = node
        self.limits = limits
        visitors = VisitorDesk(node: node, limits: limits.visitors, logger: logger)
    }

    /// What there is to tell of visitors' holds.
    var samples: [NodeMetrics.Sample] { visitors?.samples ?? [] }

    /// The answer to a request for ``Route/holds`` or ``Route/hold``.
    func respond(to request: Hummingbird.Request, _ target: RequestTarget) async -> Reply {
        do throws(Problem) {
            guard request.method == .post else { throw .methodNotAllowed(target.route) }
            try request.checkSendsJSON()
            guard target.query.isEmpty else { throw .invalidQuery("no parameters are known here") }
            let held = inFlight.add(1, ordering: .relaxed).newValue
            defer { inFlight.subtract(1, ordering: .relaxed) }
            guard held <= limits.writesInFlightMax else { throw Problem(.overloaded) }
            return try await answer(
                try await request.body(upTo: limits.bodyBytesMax),
                target,
                caller: HTTPCaller.told(HTTPCaller.nameField, request),
                client: HTTPCaller.told(HTTPCaller.clientField, request) ?? ""
            )
        } catch {
            return error.reply
        }
    }

    private func answer(
        _ bytes: ByteBuffer,
        _ target: RequestTarget,
        caller: String?,
        client: String
    ) async throws(Problem) -> Reply {
        var action = HoldAction.take
        var id: ReservationID?
        if target.route == .hold { (action, id) = try HoldAction.parse(target.segments.first) }
        let body = try HoldBody(bytes, action)
        let command = try HoldCommand.request(action, id, body, of: caller, limits)
        let deadline = NIODeadline.now() + limits.writeTimeout
        if let id { try await checkOwner(of: id, body.cart, deadline) }
        // Who is known by name takes what it likes; a visitor's hold may be changed by anybody.
        let visitors = action == .take && caller != nil ? nil : visitors
        if case .reserve(let reserve) = command.command {
            try await visitors?.makeRoom(for: reserve, of: client, by: deadline)
        }
        let result = await node.submit(command, deadline)
        visitors?.learn(result, of: command.command, by: deadline)
        let answer = try result.done()
        guard case .reservation(let reservation) = answer.outcome else {
            preconditionFailure("a command on a reservation is answered with it")
        }
        return Self.reply(reservation, answer, action)
    }

    /// Someone else's hold is as unknown as one that never was.
    ///
    /// An owner never changes, so whatever state knows the hold will do.
    private func checkOwner(
        of id: ReservationID,
        _ cart: CartToken,
        _ deadline: NIODeadline
    ) async throws(Problem) {
        for consistency in [Consistency.stale, .linearizable] {
            switch await node.reservation(id, consistency, deadline) {
            case .success(let read):
                guard let found = read.value else { continue }
                if found.owner == cart.owner { return }
                throw Problem(.reservationNotFound)
            case .failure(let failure): throw .unreadable(failure)
            }
        }
        throw Problem(.reservationNotFound)
    }

    /// `{"hold":{…},"time":…,"position":…,"replayed":…}`; its `expireTime` counts from `time`.
    private static func reply(
        _ reservation: Reservation,
        _ answer: Answer,
        _ action: HoldAction
    ) -> Reply {
        var body = ByteBuffer(staticString: "{\"hold\":")
        body.writeReservation(reservation)
        body.writeStaticString(",")
        body.writePlace(of: answer)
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
