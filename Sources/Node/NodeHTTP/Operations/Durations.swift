import NodeInterface

/// How many of something took how long: histograms with the same bounds, all together.
struct Durations: Sendable {
    /// In seconds, rising.
    var bounds: [Double]
    /// One more than bounds; not cumulative.
    var counts: [UInt64]
    var sum: Double

    init(_ histograms: [NodeMetrics.Histogram]) {
        bounds = histograms.first?.bounds ?? []
        counts = (0...bounds.count).map { index in histograms.reduce(0) { $0 + $1.counts[index] } }
        sum = histograms.reduce(0) { $0 + $1.sum }
    }

    /// The bound within which such a part of those since `earlier` were done, or else the last bound; nil without any.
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
    /// Those who follow the feed wait for changes, those who ask about the cluster for other nodes, and neither for this one.
    var ownDurations: Durations {
        let waiting = Route.allCases.filter { $0.isFeed || $0 == .cluster }.map(\.label)
        return Durations(histograms.filter { !waiting.contains($0.labels.first?.value ?? "") })
    }
}
