import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import Synchronization

/// Handles the stores' write routes on a node: sales, deliveries, transfers, counts and prices.
///
/// The request bodies are those of the till's API, plus a location. Authorization follows the same rules as gRPC.
final class WriteResponder: Sendable {
    /// The actor that the journal records if access control is off.
    static let anonymousActor = Ledger.Actor(unchecked: "staff")

    private let node: any LedgerNode
    private let access: WriteAccess
    private let limits: HTTPLimits
    private let inFlight = Atomic<Int>(0)

    init(node: any LedgerNode, access: WriteAccess, limits: HTTPLimits) {
        self.node = node
        self.access = access
        self.limits = limits
    }

    /// Handles a request whose route is ``Route/isShopWrite``.
    func respond(to request: HTTPRequest, _ target: RequestTarget) async -> Reply {
        do throws(HTTPProblem) {
            guard request.method == .POST else { throw .methodNotAllowed(target.route) }
            let grant = try access.grant(for: request)
            try request.checkSendsJSON()
            guard target.query.isEmpty else {
                throw .invalidQuery("this route accepts no query parameters")
            }
            let id = try request.idempotencyKey()
            let count = inFlight.add(1, ordering: .relaxed).newValue
            defer { inFlight.subtract(1, ordering: .relaxed) }
            guard count <= limits.writesInFlightMax else {
                throw HTTPProblem(
                    .overloaded,
                    detail: "too many writes are in flight; retry shortly"
                )
            }
            let value = try BodyValue.read(try await request.body(upTo: limits.bodyBytesMax))
            let command = try CommandRoute.command(of: target, value)
            let actor = grant?.name ?? Self.anonymousActor
            let ledgerRequest = Ledger.Request(id: id, actor: actor, command: command)
            try ledgerRequest.check()
            let deadline = NIODeadline.now() + limits.writeTimeout
            if let grant, let authorizer = access.authorizer {
                try await authorizer.check(
                    command,
                    of: grant,
                    from: RequestOrigin(request),
                    on: node,
                    deadline
                )
            }
            return Self.reply(
                try await node.submit(ledgerRequest, deadline).acceptedAnswer(),
                to: command
            )
        } catch {
            return error.reply
        }
    }

    private static func reply(_ answer: Answer, to command: Command) -> Reply {
        var body = ByteBuffer()
        body.writeAnswer(answer, to: command)
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        reply.fields.append(("estoque-position", "\(answer.position.rawValue)"))
        return reply
    }
}

extension Authorizer {
    /// Throws unless the caller may run the command at every location that it affects.
    fileprivate func check(
        _ command: Command,
        of grant: AccessGrant,
        from origin: RequestOrigin,
        on node: any LedgerNode,
        _ deadline: NIODeadline
    ) async throws(HTTPProblem) {
        let name = command.kind.word
        let remaining: Set<CommandReach>
        do throws(CommandAuthorizationError) {
            remaining = try reach(of: command, by: grant, name, from: origin)
        } catch {
            throw HTTPProblem(error)
        }
        let objection = await withCheckedContinuation { continuation in
            check(remaining, of: grant, name, from: origin, on: node, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
        if let objection { throw HTTPProblem(objection) }
    }
}
