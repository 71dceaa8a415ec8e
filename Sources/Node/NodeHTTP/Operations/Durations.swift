import NodeInterface
import NodeRoutes

/// The sum of several latency histograms that have the same bucket bounds.
struct Durations: Sendable {
    /// The buckets' upper bounds in seconds, ascending.
    var bounds: [Double]
    /// The count of each bucket, not cumulative, including a last bucket without an upper bound.
    var counts: [UInt64]
    var sum: Double

    init(_ histograms: [NodeMetrics.Histogram]) {
        bounds = histograms.first?.bounds ?? []
        counts = (0...bounds.count).map { index in histograms.reduce(0) { $0 + $1.counts[index] } }
        sum = histograms.reduce(0) { $0 + $1.sum }
    }

    /// Estimates the quantile `part` of the samples since `earlier` as a bucket bound; nil if there are no samples.
    func microseconds(of part: Double, since earlier: Durations) -> Int? {
        let new = zip(counts, earlier.counts).map { $0 - min($0, $1) }
        let all = new.reduce(0, +)
        guard all > 0, bounds == earlier.bounds, let last = bounds.last else { return nil }
        var done: UInt64 = 0
        let reached = zip(bounds, new).first { _, count in
            done += count
            return Double(done) >= part * Double(all)
        }
        return Int(((reached?.0 ?? last) * 1e6).rounded())
    }
}

extension HTTPMetrics {
    /// The latency of requests, without the feed and `/v1/cluster`, which wait for changes or for other nodes.
    var ownDurations: Durations {
        let waiting = Route.measured.filter { $0.kind == .feed || $0 == .cluster }.map(\.label)
        return Durations(histograms.filter { !waiting.contains($0.labels.first?.value ?? "") })
    }
}
