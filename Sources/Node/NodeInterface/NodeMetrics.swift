/// A node's metrics, in Prometheus's data model.
package struct NodeMetrics: Sendable {
    /// One counter or gauge value, as `/metrics` prints it.
    package struct Sample: Sendable {
        package enum Kind: String, Sendable {
            case counter
            case gauge
        }

        /// The full name, with prefix and base unit, such as `estoque_log_sync_seconds_total`.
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
        /// The buckets' upper bounds in ascending order; one more, unbounded bucket follows.
        package var bounds: [Double]
        /// The count in each bucket, including the unbounded one; the counts aren't cumulative.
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

    /// Returns the value of the sample with this name and, if `label` is given, with that value in its first label.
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
extension Int128: MetricValue {}
extension UInt32: MetricValue {}
extension UInt64: MetricValue {}

extension Double: MetricValue {
    package var metricValue: Double { self }
}

extension Bool: MetricValue {
    package var metricValue: Double { self ? 1 : 0 }
}
