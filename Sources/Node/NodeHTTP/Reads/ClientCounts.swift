import Synchronization

/// A counter for each client address, for per-client limits; counters at zero are removed.
final class ClientCounts: Sendable {
    private let counts = Mutex<[String: Int]>([:])

    /// Increments the client's count and returns true, or returns false if the count is already `max`.
    func enter(_ client: String, max: Int) -> Bool {
        counts.withLock { counts in
            let count = counts[client] ?? 0
            guard count < max else { return false }
            counts[client] = count + 1
            return true
        }
    }

    /// Decrements the client's count.
    func leave(_ client: String) {
        counts.withLock { counts in
            guard let count = counts[client] else { return }
            counts[client] = count > 1 ? count - 1 : nil
        }
    }
}
