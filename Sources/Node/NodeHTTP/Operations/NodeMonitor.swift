import Carts
import ChangeFeed
import HTTPCommon
import HTTPSupport
import JSON
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

/// Answers health probes and requests for metrics and the cluster's status, at both of a node's HTTP addresses.
package struct NodeMonitor: Sendable {
    private let node: any LedgerNode
    private let metrics: HTTPMetrics
    private let feed: Feed
    private let carts: CartService
    private let recorder: VitalsRecorder
    private let cluster: ClusterStatusCache
    private let stores: StoreSummaryCache
    /// Returns the metrics of the process's other components.
    private let samples: @Sendable () -> [NodeMetrics.Sample]

    init(
        node: any LedgerNode,
        metrics: HTTPMetrics,
        feed: Feed,
        carts: CartService,
        recorder: VitalsRecorder,
        limits: HTTPLimits,
        samples: @escaping @Sendable () -> [NodeMetrics.Sample]
    ) {
        self.node = node
        self.metrics = metrics
        self.feed = feed
        self.carts = carts
        self.recorder = recorder
        self.samples = samples
        cluster = ClusterStatusCache(node: node, limits: limits)
        stores = StoreSummaryCache(
            node: node,
            interval: limits.storesInterval,
            timeout: limits.storesTimeout
        )
    }

    /// Answers an authorized request for a probe or for the status.
    func reply(to request: HTTPRequest, _ route: Route) async -> Reply {
        guard request.method == .GET || request.method == .HEAD else {
            return HTTPProblem.methodNotAllowed(route).reply
        }
        return switch route {
        case .cluster: await clusterReply()
        case .metrics: await metricsReply()
        default: answer(route, wantsJSON: Self.wantsJSON(request[header: "accept"]))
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
        return .json(body.json)
    }

    /// Builds the `/metrics` response, omitting the stores' metrics if the database can't supply them.
    private func metricsReply() async -> Reply {
        let ofStores = await stores.summary()?.samples ?? []
        let ofNode = node.metrics
        var text = PrometheusText()
        let ofServer = metrics.samples + carts.samples + feed.samples
        text.write(ofNode.samples + ofServer + ofStores + samples())
        text.write(ofNode.histograms + metrics.histograms)
        return Reply(status: 200, contentType: PrometheusText.contentType, body: text.buffer)
    }

    private func answer(_ route: Route, wantsJSON: Bool) -> Reply {
        switch route {
        case .live: return wantsJSON ? .json(["live": true]) : Self.text(ByteBuffer(string: "ok\n"))
        case .clusterHistory:
            var body = ByteBuffer()
            body.writeJSON(["points": recorder.vitals.json()])
            return Reply(status: 200, contentType: "application/json", body: body)
        case .ready: return health(wantsJSON) { $0.isReady ? nil : HTTPProblem(.notReady) }
        case .caughtUp: return health(wantsJSON, unless: Self.problemWithCatchingUp)
        case .readyForWrites: return health(wantsJSON, unless: Self.problemWithWrites)
        default:
            return HTTPProblem.notFound.reply
        }
    }

    private func health(_ wantsJSON: Bool, unless problem: (NodeStatus) -> HTTPProblem?) -> Reply {
        let status = node.status
        if let problem = problem(status) { return problem.reply }
        let report = HealthReport(status)
        return wantsJSON ? .json(report.json) : Self.text(report.text)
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

    private static func text(_ body: ByteBuffer) -> Reply {
        Reply(status: 200, contentType: "text/plain; charset=utf-8", body: body)
    }

    /// Returns whether `Accept` names JSON explicitly; browsers and probes get text.
    private static func wantsJSON(_ accept: String?) -> Bool {
        accept?.lowercased().contains("application/json") ?? false
    }
}
