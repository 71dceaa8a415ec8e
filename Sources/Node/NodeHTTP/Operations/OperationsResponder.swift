import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import JSON
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import WebAssets

/// Handles every request except ledger reads: pages, writes, health probes, metrics and unknown paths.
struct OperationsResponder: HTTPResponder {
    let node: any LedgerNode
    let metrics: HTTPMetrics
    let feed: Feed
    private let recorder: VitalsRecorder
    private let cluster: ClusterStatusCache
    private let stores: StoreSummaryCache
    /// Returns the metrics of the process's other components.
    private let samples: @Sendable () -> [NodeMetrics.Sample]
    private let holds: HoldResponder
    private let staff: StaffResponder
    private let session: SessionResponder
    private let pages: PageResponder

    init(
        node: any LedgerNode,
        metrics: HTTPMetrics,
        feed: Feed,
        recorder: VitalsRecorder,
        limits: HTTPLimits,
        session: SessionResponder,
        pages: PageResponder,
        holds: HoldResponder,
        staff: StaffResponder,
        samples: @escaping @Sendable () -> [NodeMetrics.Sample]
    ) {
        self.node = node
        self.samples = samples
        self.session = session
        self.pages = pages
        self.metrics = metrics
        self.feed = feed
        self.recorder = recorder
        cluster = ClusterStatusCache(node: node, limits: limits)
        stores = StoreSummaryCache(
            node: node,
            interval: limits.storesInterval,
            timeout: limits.storesTimeout
        )
        self.holds = holds
        self.staff = staff
    }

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
        case (.staff(let index), _):
            return await staff.respond(to: request, target, StaffRoute.all[index])
        case (.page, _) where target.isOffice && session.authorizer == nil:
            return HTTPProblem.staffOnly.reply.response(isShared: false)
        case (.session, _):
            let reply = await session.respond(to: request)
            return reply.response(isShared: false)
        case (.page, .GET), (.page, .HEAD), (.pageFile, .GET), (.pageFile, .HEAD):
            return pages.respond(to: request, target)
        case (.cluster, .GET), (.cluster, .HEAD):
            return await clusterReply().response(isShared: true)
        case (.metrics, .GET), (.metrics, .HEAD):
            return await metricsReply().response(isShared: true)
        case (_, .GET), (_, .HEAD):
            let wantsJSON = Self.wantsJSON(request[header: "accept"])
            return answer(route, wantsJSON: wantsJSON).response(isShared: true)
        default: return HTTPProblem.methodNotAllowed(route).reply.response(isShared: true)
        }
    }

    private func clusterReply() async -> Reply {
        let report = await cluster.report()
        let ofNode = node.metrics
        let body = ClusterBody(
            node: node.status,
            others: report,
            now: .now(),
            samples: ofNode.samples,
            requests: Durations(ofNode.histograms),
            routes: metrics.ownDurations,
            vitals: recorder.vitals
        )
        return Reply(status: 200, contentType: Self.json, body: body.json)
    }

    /// Builds the `/metrics` response, omitting the stores' metrics if the database can't supply them.
    private func metricsReply() async -> Reply {
        let ofStores = await stores.summary()?.samples ?? []
        let ofNode = node.metrics
        var text = PrometheusText()
        let ofServer = metrics.samples + holds.samples + feed.samples
        text.write(ofNode.samples + ofServer + ofStores + samples())
        text.write(ofNode.histograms + metrics.histograms)
        return Reply(status: 200, contentType: PrometheusText.contentType, body: text.buffer)
    }

    private func answer(_ route: Route, wantsJSON: Bool) -> Reply {
        switch route {
        case .live:
            return wantsJSON
                ? Reply(
                    status: 200,
                    contentType: Self.json,
                    body: .init(staticString: "{\"live\":true}\n")
                )
                : Reply(status: 200, contentType: Self.text, body: .init(staticString: "ok\n"))
        case .clusterHistory:
            var body = ByteBuffer()
            body.writeJSON(["points": recorder.vitals.json()])
            return Reply(status: 200, contentType: Self.json, body: body)
        case .ready: return health(wantsJSON) { $0.isReady ? nil : HTTPProblem(.notReady) }
        case .caughtUp: return health(wantsJSON, unless: Self.problemWithCatchingUp)
        case .readyForWrites: return health(wantsJSON, unless: Self.problemWithWrites)
        default:
            // The connection handler answers the reads, and the rest is answered above.
            return HTTPProblem.notFound.reply
        }
    }

    private func health(_ wantsJSON: Bool, unless problem: (NodeStatus) -> HTTPProblem?) -> Reply {
        let status = node.status
        if let problem = problem(status) { return problem.reply }
        let report = HealthReport(status)
        return wantsJSON
            ? Reply(status: 200, contentType: Self.json, body: report.json)
            : Reply(status: 200, contentType: Self.text, body: report.text)
    }

    /// Ignores outages after the first catch-up, because a probe would otherwise take every node out of service at
    /// once.
    private static func problemWithCatchingUp(_ status: NodeStatus) -> HTTPProblem? {
        if !status.isReady { return HTTPProblem(.notReady) }
        if status.isRemoved {
            return HTTPProblem(.notReady, detail: "This node was removed from its cluster.")
        }
        guard !status.hasCaughtUp else { return nil }
        let cause =
            status.leader.map { "it is still catching up with the leader, \($0)" }
            ?? "it can't reach a leader; run 'estoque cluster status' to see why"
        return HTTPProblem(
            .notReady,
            detail: "This node has not caught up since it started: \(cause)."
        )
    }

    private static func problemWithWrites(_ status: NodeStatus) -> HTTPProblem? {
        if !status.isReady { return HTTPProblem(.notReady) }
        if let refusal = status.writeRefusal { return HTTPProblem(.writesRefused, detail: refusal) }
        return status.leader == nil ? HTTPProblem(.notLeader) : nil
    }

    private static let json = "application/json"
    private static let text = "text/plain; charset=utf-8"

    /// Returns whether `Accept` names JSON explicitly; browsers and probes get text.
    private static func wantsJSON(_ accept: String?) -> Bool {
        accept?.lowercased().contains("application/json") ?? false
    }
}

extension PageResponder {
    /// Serves a `GET` or `HEAD` request for a page or an asset.
    fileprivate func respond(to request: HTTPRequest, _ target: RequestTarget) -> HTTPResponse {
        let name = target.segments.first.map { String(decoding: $0, as: UTF8.self) } ?? ""
        guard target.route == .page || !name.hasSuffix(".html") else {
            return HTTPProblem.notFound.reply.response(isShared: true)
        }
        return respond(to: request, file: name)
    }
}
