package import HTTPSupport
package import ServiceLifecycle

/// A part of the connector that runs for as long as the program does, such as one store or one webhook endpoint.
package protocol Component: Service {
    /// The name under which `/healthz` lists the component, such as `webhook shop`.
    var name: String { get }
    /// Returns the component's health and metrics, without waiting for its work.
    func status() async -> ComponentStatus
    /// Answers a request to the connector's HTTP address, or returns nil if the path is not this component's.
    func respond(to request: HTTPRequest, path: [String]) async throws -> HTTPResponse?
}

extension Component {
    package func respond(to request: HTTPRequest, path: [String]) async throws -> HTTPResponse? {
        nil
    }
}

/// A component's state at one moment.
package struct ComponentStatus: Sendable {
    /// What keeps the component from working, or nil if it is healthy.
    package var problem: String?
    package var metrics: [Metric]

    package init(problem: String?, metrics: [Metric]) {
        (self.problem, self.metrics) = (problem, metrics)
    }
}

/// One sample in Prometheus's text format; a name that ends in `_total` is a counter, and any other a gauge.
package struct Metric: Sendable {
    /// The name without the prefix `estoque_connect_`.
    package var name: String
    package var help: String
    package var labels: KeyValuePairs<String, String>
    package var value: Double

    package init(
        _ name: String,
        _ help: String,
        _ labels: KeyValuePairs<String, String> = [:],
        _ value: Double
    ) {
        (self.name, self.help, self.labels, self.value) = (name, help, labels, value)
    }
}
