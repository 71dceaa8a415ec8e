import Synchronization
import Testing

/// Collects values from callbacks on event loops, and lets a test wait for them.
final class Probe<Element: Sendable>: Sendable {
    private let seen = Mutex<[Element]>([])

    func note(_ element: Element) {
        seen.withLock { $0.append(element) }
    }

    var elements: [Element] { seen.withLock { $0 } }

    /// Returns the collected values once `condition` holds, or fails the test after `limit`.
    @discardableResult
    func wait(
        upTo limit: Duration = .seconds(60),
        sourceLocation: SourceLocation = #_sourceLocation,
        until condition: ([Element]) -> Bool
    ) async throws -> [Element] {
        let clock = ContinuousClock()
        let end = clock.now + limit
        while true {
            let now = elements
            if condition(now) { return now }
            if clock.now >= end {
                Issue.record("timed out; seen: \(now)", sourceLocation: sourceLocation)
                return now
            }
            try await clock.sleep(for: .milliseconds(2))
        }
    }
}
