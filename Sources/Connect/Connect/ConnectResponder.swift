import ConnectSupport
import Foundation
import HTTPCommon
import HTTPSupport
import JSON
import NIOCore
import NIOHTTP1
import NodeInterface

/// Serves `/healthz` and `/metrics`, and offers every other request to the components.
struct ConnectResponder: HTTPResponder {
    let components: [any Component]
    let hosts: AcceptedHosts

    /// Debezium's batches of events are large, and the store's component limits them.
    func bodyUse(of head: HTTPRequestHead) -> BodyUse { .file }

    func respond(to request: HTTPRequest) async throws -> HTTPResponse {
        if let problem = hosts.problem(with: request[header: "host"]) {
            return problem.reply.response(isShared: false)
        }
        let path = request.head.uri.prefix { $0 != "?" }.split(separator: "/")
            .map { $0.removingPercentEncoding ?? String($0) }
        if path == ["healthz"] { return await health() }
        if path == ["metrics"] { return await metrics() }
        for component in components {
            if let response = try await component.respond(to: request, path: path) {
                return response
            }
        }
        return .text(404, "The connector's settings give nothing this path.")
    }

    private func health() async -> HTTPResponse {
        var entries: [JSONValue] = []
        var isHealthy = true
        for component in components {
            let problem = await component.status().problem
            entries.append(["name": .string(component.name), "problem": .text(problem)])
            isHealthy = isHealthy && problem == nil
        }
        let body: JSONValue = ["healthy": .bool(isHealthy), "components": .array(entries)]
        return HTTPResponse(
            status: isHealthy ? 200 : 503,
            headers: ["Content-Type": "application/json"],
            body: .bytes(ByteBuffer(string: body.rendered + "\n"))
        )
    }

    private func metrics() async -> HTTPResponse {
        var metrics: [Metric] = []
        for component in components {
            let status = await component.status()
            let help = "1 if the component works, and 0 if /healthz names a problem."
            let value: Double = status.problem == nil ? 1 : 0
            metrics.append(Metric("healthy", help, ["component": component.name], value))
            metrics += status.metrics
        }
        var text = PrometheusText()
        text.write(metrics.sorted { $0.name < $1.name }.map(\.sample))
        return HTTPResponse(
            status: 200,
            headers: ["Content-Type": PrometheusText.contentType],
            body: .bytes(text.buffer)
        )
    }
}

extension Metric {
    fileprivate var sample: NodeMetrics.Sample {
        NodeMetrics.Sample(
            "estoque_connect_\(name)",
            name.hasSuffix("_total") ? .counter : .gauge,
            value,
            help: help,
            labels: labels.map { (name: $0.key, value: $0.value) }
        )
    }
}
