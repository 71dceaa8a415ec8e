import NodeInterface
import NodeRoutes

extension HTTPMetrics {
    /// All HTTP metrics except the histograms.
    var samples: [NodeMetrics.Sample] {
        let counts = snapshot
        var samples: [NodeMetrics.Sample] = []
        for route in Route.measured {
            for index in 0..<Self.classes {
                samples.append(
                    .counter(
                        "estoque_http_requests_total",
                        counts.requests[route.index * Self.classes + index],
                        labels: [("route", route.label), ("class", "\(index + 1)xx")]
                    )
                    .help("Requests answered, by route and status class.")
                )
            }
        }
        samples += [
            .gauge("estoque_http_requests_in_flight", counts.inFlight)
                .help("Requests received and not yet answered."),
            .counter("estoque_http_requests_abandoned_total", counts.abandoned)
                .help("Requests whose connection closed before the response was sent."),
            .counter("estoque_http_requests_malformed_total", counts.malformed)
                .help("Requests that could not be parsed."),
            .gauge("estoque_http_connections", counts.connections).help("Open connections."),
            .counter("estoque_http_connections_accepted_total", counts.connectionsTotal)
                .help("Connections accepted."),
            .counter("estoque_http_connections_refused_total", counts.connectionsRefused)
                .help("Connections rejected at the connection limit."),
        ]
        return samples
    }

    /// A latency histogram for each route that has had a request.
    var histograms: [NodeMetrics.Histogram] {
        let counts = snapshot
        let width = Self.bounds.count + 1
        return Route.measured.compactMap { route in
            let start = route.index * width
            let buckets = Array(counts.buckets[start..<(start + width)])
            guard buckets.contains(where: { $0 > 0 }) else { return nil }
            return NodeMetrics.Histogram(
                "estoque_http_request_duration_seconds",
                help: "Time from receiving a request's headers to sending its response, by route.",
                bounds: Self.bounds,
                counts: buckets,
                sum: Double(counts.nanoseconds[route.index]) / 1_000_000_000,
                labels: [("route", route.label)]
            )
        }
    }
}
