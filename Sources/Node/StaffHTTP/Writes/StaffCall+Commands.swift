import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

extension StaffCall {
    /// Parses the body into a command, submits it and returns its answer.
    func submit(_ form: RequestBody<Command>) async throws(HTTPProblem) -> HTTPResponse {
        try request.checkSendsJSON()
        let id = try request.idempotencyKey()
        let json = try BodyValue.read(try await request.body(upTo: limits.bodyBytesMax))
        let command = try form.parse(json, about: target.subject)
        let note = note(about: command)
        let result = try await submit(command, id: id)
        if case .setAccess(let change) = command { audit(change, result) }
        if case .answered(let answer) = result,
            case .refused(.batchRefused(let index, let refusal)) = answer.outcome
        {
            throw HTTPProblem(refusal).naming(write: index)
        }
        let answer = try result.acceptedAnswer()
        var body = ByteBufferAllocator().buffer(capacity: 512)
        body.writeAnswer(answer, to: command, measures: measures, note: note)
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        reply.fields.append(("estoque-position", "\(answer.position.rawValue)"))
        return reply.response(isShared: false)
    }

    /// Validates a command, authorizes it by the same rules as gRPC, and submits it.
    func submit(_ command: Command, id: RequestID) async throws(HTTPProblem) -> SubmitResult {
        let request = Ledger.Request(id: id, actor: actor, command: command)
        try request.check()
        let deadline = NIODeadline.now() + limits.writeTimeout
        if let grant, let authorizer {
            try await authorizer.check(command, of: grant, from: origin, on: node, deadline)
        } else {
            try checkIsStillOpen(to: command)
        }
        return await node.submit(request, deadline)
    }

    /// Returns the advice that comes with the ledger's first grant.
    private func note(about command: Command) -> String? {
        guard case .setAccess(let change) = command, change.role != nil, services.grants.count == 0
        else { return nil }
        return """
            Roles are now enforced, except by nodes and agents that run with --access open. Send your token as \
            Authorization: Bearer. Shoppers need a grant of the role channel to the name anonymous. A store's \
            agent that was started without --code needs the role store and a restart with --token-file, and \
            refuses its tills until then.
            """
    }

    /// Checks a command that was admitted while roles weren't enforced.
    private func checkIsStillOpen(to command: Command) throws(HTTPProblem) {
        // The ledger may have got its first grant while the body was arriving.
        guard authorizer?.ifEnforced == nil else { throw .tokenRequired }
        guard case .setAccess(let change) = command else { return }
        let token = HTTPCaller.token(in: request, or: .node)
        if let violation = authorizer?.lockout(by: change, token: token, certificate: nil) {
            throw HTTPProblem(InvalidRequest(violations: [violation]))
        }
    }

    private func audit(_ change: SetAccess, _ result: SubmitResult) {
        let position: Position?
        switch result {
        case .answered(let answer) where answer.outcome == .done && !answer.replayed:
            position = answer.position
        case .unknown: position = nil
        default: return
        }
        log?.audit(change, actor: actor, position: position, by: grant?.name, from: origin)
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
        guard !remaining.isEmpty else { return }
        let objection = await withCheckedContinuation { continuation in
            check(remaining, of: grant, name, from: origin, on: node, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
        if let objection { throw HTTPProblem(objection) }
    }
}
