import Access
import HTTPCommon
import HTTPSupport
import NIOCore
import NIOHTTP1
import WebAssets

/// Serves the staff address: its pages, the routes for staff, and the reads that those pages need.
struct StaffAddressResponder: HTTPResponder {
    let staff: StaffResponder
    let reads: ReadService
    let pages: PageResponder
    let session: SessionResponder
    let hosts: AcceptedHosts

    func respond(to request: HTTPRequest) async -> HTTPResponse {
        do throws(HTTPProblem) {
            if session.authorizer == nil, let problem = hosts.problem(with: request[header: "host"])
            {
                throw problem
            }
            let target = RequestTarget(request.head.uri, method: request.method)
            if let route = target.route.declaration {
                return await staff.respond(to: request, target, route)
            }
            if target.route == .session {
                return await session.respond(to: request).response(isShared: false)
            }
            if target.route.isRead {
                return try await read(request, target).response(isShared: false)
            }
            guard let file = Self.file(at: target, request.head.uri) else { throw .notFound }
            guard request.method == .GET || request.method == .HEAD else {
                throw .methodNotAllowed(allow: "GET, HEAD")
            }
            return pages.respond(to: request, file: file)
        } catch {
            return error.reply.response(isShared: false)
        }
    }

    private static func file(at target: RequestTarget, _ uri: String) -> String? {
        if uri.prefix(while: { $0 != "?" }) == "/" { return "import.html" }
        guard target.route == .pageFile || target.isOffice else { return nil }
        return target.segments.first.flatMap(PercentEncoding.decode)
    }

    private func read(
        _ request: HTTPRequest,
        _ target: RequestTarget
    ) async throws(HTTPProblem) -> Reply {
        guard target.route.supportsGet == (request.method != .POST),
            [.GET, .HEAD, .POST].contains(request.method)
        else { throw .methodNotAllowed(target.route) }
        _ = try staff.access.grant(for: request, needing: target.need, target.route.label)
        let limits = reads.configuration.limits
        let read = try ReadRequest(
            target: target,
            body: try await request.body(upTo: limits.bodyBytesMax),
            limits: limits
        )
        let client = RequestOrigin(request).address?.client ?? ""
        var reply = await withCheckedContinuation { continuation in
            let problem = reads.load(read, of: client, deadline: reads.deadline(for: read)) {
                continuation.resume(returning: reads.reply(to: read, with: $0))
            }
            if let problem { continuation.resume(returning: reads.reply(with: problem)) }
        }
        reply.caching = .none
        return reply
    }
}
