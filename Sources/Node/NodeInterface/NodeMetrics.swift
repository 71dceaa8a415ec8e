/// Counters and gauges of a node, by Prometheus' kinds.
package struct NodeMetrics: Sendable {
    /// One number with its name, as `/metrics` prints it.
    package struct Sample: Sendable {
        package enum Kind: String, Sendable {
            case counter
            /// For a released counter whose name, without `_total`, is that of a gauge.
            case untyped
            case gauge
        }

        /// Such as `estoque_log_fsync_seconds_total`: with prefix and base unit.
        package var name: String
        package var help: String
        package var kind: Kind
        package var labels: [(name: String, value: String)]
        package var value: Double

        package init(
            _ name: String,
            _ kind: Kind,
            _ value: Double,
            help: String,
            labels: [(name: String, value: String)] = []
        ) {
            self.name = name
            self.help = help
            self.kind = kind
            self.labels = labels
            self.value = value
        }
    }

    /// A histogram, as `/metrics` prints it.
    package struct Histogram: Sendable {
        package var name: String
        package var help: String
        package var labels: [(name: String, value: String)]
        /// Upper bounds of the buckets, rising; a last one without a bound follows.
        package var bounds: [Double]
        /// One more than bounds; not cumulative.
        package var counts: [UInt64]
        package var sum: Double

        package init(
            _ name: String,
            help: String,
            bounds: [Double],
            counts: [UInt64],
            sum: Double,
            labels: [(name: String, value: String)] = []
        ) {
            self.name = name
            self.help = help
            self.labels = labels
            self.bounds = bounds
            self.counts = counts
            self.sum = sum
        }
    }

    package var samples: [Sample]
    package var histograms: [Histogram]

    /// A sample's value by its name, and by the value of its first label where there are several.
    package func value(of name: String, _ label: String? = nil) -> Double? {
        samples.first {
            $0.name == name && (label == nil || $0.labels.first?.value == label)
        }?.value
    }

    package init(samples: [Sample], histograms: [Histogram] = []) {
        self.samples = samples
        self.histograms = histograms
    }
}

extension NodeMetrics.Sample {
    /// A sample that still lacks its help text, which every metric must have.
    package struct Draft {
        fileprivate var sample: NodeMetrics.Sample

        package func help(_ text: String) -> NodeMetrics.Sample {
            var sample = sample
            sample.help = text
            return sample
        }
    }

    package static func counter(
        _ name: String,
        _ value: some MetricValue,
        labels: [(name: String, value: String)] = []
    ) -> Draft {
        Draft(sample: Self(name, .counter, value.metricValue, help: "", labels: labels))
    }

    package static func gauge(
        _ name: String,
        _ value: some MetricValue,
        labels: [(name: String, value: String)] = []
    ) -> Draft {
        Draft(sample: Self(name, .gauge, value.metricValue, help: "", labels: labels))
    }
}

/// A number or a flag that a sample can report.
package protocol MetricValue {
    var metricValue: Double { get }
}

extension MetricValue where Self: BinaryInteger {
    package var metricValue: Double { Double(self) }
}

extension Int: MetricValue {}
extension Int64: MetricValue {}
extension UInt32: MetricValue {}
extension UInt64: MetricValue {}

extension Double: MetricValue {
    package var metricValue: Double { self }
}

extension Bool: MetricValue {
    package var metricValue: Double { self ? 1 : 0 }
}
