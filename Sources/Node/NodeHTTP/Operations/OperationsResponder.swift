import Access
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeRoutes
import StaffHTTP
import WebAssets

/// Handles every request except ledger reads: pages, writes, health probes, metrics and unknown paths.
struct OperationsResponder: HTTPResponder {
    let monitor: NodeMonitor
    let session: SessionResponder
    let pages: PageResponder
    let holds: HoldResponder
    let staff: StaffResponder

    func respond(to request: HTTPRequest) async throws -> HTTPResponse {
        let target = RequestTarget(request.head.uri, method: request.method)
        let route = target.route
        switch (route, request.method) {
        case (.other, _): return HTTPProblem.notFound.reply.response(isShared: true)
        case (_, .OPTIONS):
            return Reply.options(route).response(isShared: !route.isWrite)
        case (.holds, _), (.hold, _):
            let reply = await holds.respond(to: request, target)
            return reply.response(isShared: false)
        case _ where route.kind == .staff:
            return await staff.respond(to: request, target)
        case (.page, _) where target.isOffice && session.authorizer == nil:
            return HTTPProblem.staffOnly.reply.response(isShared: false)
        case (.session, _):
            let reply = await session.respond(to: request)
            return reply.response(isShared: false)
        case (.page, .GET), (.page, .HEAD), (.pageFile, .GET), (.pageFile, .HEAD):
            return pages.respond(to: request, target)
        default: return await monitor.reply(to: request, route).response(isShared: true)
        }
    }
}

extension PageResponder {
    /// Serves a `GET` or `HEAD` request for a page or an asset.
    fileprivate func respond(to request: HTTPRequest, _ target: RequestTarget) -> HTTPResponse {
        let name = target.segments.first.map { String(decoding: $0, as: UTF8.self) } ?? ""
        guard target.route == .page || !name.hasSuffix(".html") else {
            return HTTPProblem.notFound.reply.response(isShared: true)
        }
        return respond(to: request, file: name, isShared: name == PageFiles.tag)
    }
}
