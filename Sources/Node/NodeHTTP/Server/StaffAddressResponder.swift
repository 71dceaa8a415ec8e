import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeRoutes
import StaffHTTP
import WebAssets

/// Serves the staff address: its pages, the routes for staff, the reads, the metrics and the API reference.
///
/// No response has CORS headers, so a page of another site can't read it through a staff member's browser.
struct StaffAddressResponder: HTTPResponder {
    let staff: StaffResponder
    let reads: ReadService
    let monitor: NodeMonitor
    let pages: PageResponder
    let session: SessionResponder
    let hosts: AcceptedHosts

    func bodyUse(of head: HTTPRequestHead) -> BodyUse {
        RequestTarget(head.uri, method: head.method).route.bodyUse
    }

    func respond(to request: HTTPRequest) async -> HTTPResponse {
        do throws(HTTPProblem) {
            if session.authorizer == nil, let problem = hosts.problem(with: request[header: "host"])
            {
                throw problem
            }
            let target = RequestTarget(request.head.uri, method: request.method)
            if target.route.kind == .staff {
                return await staff.respond(to: request, target)
            }
            if target.route == .session {
                return await session.respond(to: request).response(isShared: false)
            }
            if target.route.kind == .read {
                return response(to: request, with: try await read(request, target))
            }
            if target.route.kind == .probe || target.route.kind == .status {
                if target.need != .nothing {
                    _ = try staff.access.grant(
                        for: request,
                        needing: target.need,
                        target.route.label
                    )
                }
                return await monitor.reply(to: request, target.route).response(isShared: false)
            }
            let page = try page(request, target)
            guard request.method == .GET || request.method == .HEAD else {
                throw .methodNotAllowed(allow: "GET, HEAD")
            }
            return page
        } catch {
            return error.reply.response(isShared: false)
        }
    }

    /// Sends a reply as the HTTP address does: as 304 if the client's ETag matches, or compressed if it accepts gzip.
    private func response(to request: HTTPRequest, with reply: Reply) -> HTTPResponse {
        var reply = reply
        let least = reads.configuration.limits.compressedBytesMin
        if reply.negotiate(with: request.head, compressedBytesMin: least) {
            reply = reply.compressed(Gzip.compress(reply.body))
        }
        if reply.isCompressible { reply.fields.append(("vary", "accept-encoding")) }
        if let tag = reply.tag {
            reply.fields.append(("etag", tag.text(isCompressed: reply.isCompressed)))
        }
        if reply.isCompressed, reply.status != 304 {
            reply.fields.append(("content-encoding", "gzip"))
        }
        return reply.response(isShared: false)
    }

    private func page(
        _ request: HTTPRequest,
        _ target: RequestTarget
    ) throws(HTTPProblem) -> HTTPResponse {
        if let reply = StaticPages.reply(to: target.route) {
            return response(to: request, with: reply)
        }
        if let file = Self.file(at: target, request.head.uri) {
            return pages.respond(to: request, file: file)
        }
        guard target.route != .other else { throw .notFound }
        throw HTTPProblem(
            .notFound,
            detail: "the storefront, carts and the change feed are at the node's --http-address"
        )
    }

    private static func file(at target: RequestTarget, _ uri: String) -> String? {
        if uri.prefix(while: { $0 != "?" }) == "/" { return PageFiles.office }
        guard target.route == .pageFile || target.isOffice || target.isOperationsPage else {
            return nil
        }
        return target.segments.first.flatMap(PercentEncoding.decode)
    }

    private func read(
        _ request: HTTPRequest,
        _ target: RequestTarget
    ) async throws(HTTPProblem) -> Reply {
        guard target.route.supports(.GET) == (request.method != .POST),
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
