import Access
import AgentCore
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import Synchronization
import WebAssets

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// Handles the HTTP requests to a store's agent: the till's API and page, and monitoring.
final class TillResponder: HTTPResponder {
    let agent: any TillService
    let countLists: CountListCache
    let limits: TillLimits
    private let hosts: AcceptedHosts
    /// Nil with `--access open`.
    let authorizer: Authorizer?
    let forward: TillServer.Forward
    private let session: SessionResponder
    private let pages = PageResponder()
    private let writes = Atomic<Int>(0)
    let followers = Atomic<Int>(0)

    init(
        agent: any TillService,
        countLists: CountListCache,
        limits: TillLimits,
        hosts: AcceptedHosts,
        isSecure: Bool,
        authorizer: Authorizer?,
        forward: @escaping TillServer.Forward
    ) {
        self.forward = forward
        self.agent = agent
        self.countLists = countLists
        self.limits = limits
        self.hosts = hosts
        self.authorizer = authorizer
        session = SessionResponder(authorizer: authorizer, cookie: .till, isSecure: isSecure)
    }

    func respond(to request: HTTPRequest) async throws -> HTTPResponse {
        do {
            return try await answer(request)
        } catch let problem as HTTPProblem {
            return problem.reply.response(isShared: false)
        } catch is AgentStopped {
            return HTTPProblem.agentStopping.reply.response(isShared: false)
        }
    }

    private func answer(_ request: HTTPRequest) async throws -> HTTPResponse {
        if session.authorizer == nil, let problem = hosts.problem(with: request[header: "host"]) {
            throw problem
        }
        let (route, query) = Self.target(request)
        if case .other = route { throw HTTPProblem.notFound }
        let caller = TillCaller(request, to: route, authorizer)
        let grant = try await caller.check()
        guard route.allow.contains(request.method.rawValue) else {
            throw HTTPProblem.methodNotAllowed(allow: route.allow)
        }
        switch route {
        case .write, .codes, .transferRequest, .exchange, .refundQuote, .pickUpQuote, .listCount:
            guard QueryParameters(query).allSatisfy({ $0.name == Parameter.measured }) else {
                throw HTTPProblem.invalidQuery("this route accepts no query parameters")
            }
            return try await write(to: route, request, from: caller, grant).response(
                isShared: false
            )
        case .file(let name): return pages.respond(to: request, file: name)
        case .session:
            return await session.respond(to: request).response(isShared: false)
        case .changes: return try follow(as: caller)
        default:
            return try await read(route, query, as: grant?.namedRole).response(isShared: false)
        }
    }

    private static func target(_ request: HTTPRequest) -> (TillRoute, ArraySlice<UInt8>) {
        let bytes = Array(request.head.uri.utf8)
        guard let mark = bytes.firstIndex(of: UInt8(ascii: "?")) else {
            return (TillRoute(bytes[...]), [])
        }
        return (TillRoute(bytes[..<mark]), bytes[(mark + 1)...])
    }

    /// The measures of the store's items, as they are now.
    var measures: MeasureDirectory {
        let directory = MeasureDirectory()
        directory.replace(with: agent.measuredItems)
        return directory
    }

    // MARK: Writes

    private func write(
        to route: TillRoute,
        _ request: HTTPRequest,
        from caller: TillCaller,
        _ grant: AccessGrant?
    ) async throws -> Reply {
        try request.checkSendsJSON()
        let id: RequestID? =
            switch route {
            case .refundQuote, .pickUpQuote: nil
            default: try request.idempotencyKey()
            }
        let held = writes.add(1, ordering: .relaxed).newValue
        defer { writes.subtract(1, ordering: .relaxed) }
        guard held <= limits.writesMax else {
            throw HTTPProblem(.overloaded, detail: "too many requests are in flight; retry shortly")
        }
        let value = try BodyValue.read(try await request.body(upTo: limits.bodyBytesMax))
        if case .pickUpQuote(let order) = route {
            return try await quotePickUp(of: order, value, measures)
        }
        guard let id else { return try await quoteRefund(value, measures) }
        var tillRequest: TillRequest
        switch route {
        case .write(let form, let subject):
            tillRequest = try TillBody.request(
                form,
                value,
                about: subject,
                id: id,
                at: agent.location
            )
        case .exchange: tillRequest = try TillBody.exchange(value, id: id, at: agent.location)
        case .transferRequest: return try await requestTransfer(value, id: id)
        case .listCount:
            let count = try BodyMembers.parse(value, at: agent.location, ListCount.body.read)
            return Reply(json: try await TillListCounter(responder: self).finish(count, id: id))
        default: return try await attachCode(value, id: id)
        }
        try caller.check(tillRequest.command, by: grant)
        tillRequest.maySetPrices = grant?.isCashier != true
        switch try await answer(tillRequest) {
        case .done(let receipt):
            var body = ByteBuffer()
            body.writeTillReceipt(receipt, measures)
            body.writeStaticString("\n")
            return Reply(status: 200, contentType: Self.json, body: body)
        case .refused(let refusal): throw try await problem(refusal, measures)
        case .unavailable(let trouble): throw trouble.problem
        }
    }

    /// Submits a request to the agent; if the agent stops meanwhile, the outcome is unknown and the till must retry.
    func answer(_ request: TillRequest) async throws(HTTPProblem) -> TillAnswer {
        do {
            return try await agent.submit(request)
        } catch {
            throw HTTPProblem(
                .outcomeUnknown,
                detail: "the agent stopped before it answered; retry with the same Idempotency-Key"
            )
        }
    }

    /// Converts a refusal to an HTTP error; a shortage also says since when the store has been offline, if it is.
    private func problem(
        _ refusal: Refusal,
        _ measures: MeasureDirectory
    ) async throws(AgentStopped) -> HTTPProblem {
        var problem = HTTPProblem(refusal.measured { measures[$0] })
        guard case .insufficientStock = refusal else { return problem }
        let since = try await agent.status().cutOffSince
        problem.members += ["cutOffSince": .text(since?.rfc3339)]
        return problem
    }

    static let json = "application/json"

    /// Returns the current time by this machine's clock.
    static func now() -> LogTime {
        LogTime(microseconds: UInt64(max(0, Date().timeIntervalSince1970) * 1_000_000))
    }
}

extension HTTPProblem {
    static let agentStopping = HTTPProblem(.notReady, detail: "the agent is stopping")
}

extension Reply {
    init(json: JSONValue) {
        self.init(
            status: 200,
            contentType: TillResponder.json,
            body: ByteBuffer(string: json.rendered + "\n")
        )
    }
}
