import NIOCore
import NodeInterface
import Synchronization

/// Samples a node's vitals every second, so that an operator who arrives after a fault can see how it began.
final class VitalsRecorder: Sendable {
    private let state = Mutex(Vitals(startedAt: .now()))
    private let read: @Sendable () -> Vitals.Reading

    init(
        node: any LedgerNode,
        http: HTTPMetrics,
        samples: @escaping @Sendable () -> [NodeMetrics.Sample]
    ) {
        read = {
            let metrics = NodeMetrics(samples: samples(), histograms: node.metrics.histograms)
            return Vitals.Reading(
                at: .now(),
                status: node.status,
                metrics: metrics,
                http: http.ownDurations
            )
        }
    }

    var vitals: Vitals { state.withLock { $0 } }

    /// Takes a reading every second until the task is cancelled.
    func run() async {
        while !Task.isCancelled {
            let reading = read()
            state.withLock { $0.take(reading) }
            try? await Task.sleep(for: .seconds(1))
        }
    }
}
