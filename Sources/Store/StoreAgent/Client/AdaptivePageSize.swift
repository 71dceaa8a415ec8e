import GRPCCodes
import LedgerClient
import Synchronization

/// Adapts the number of rows in a request to the link's bandwidth, because facts and grants queue behind the response.
final class AdaptivePageSize: Sendable {
    private let portion: Mutex<AdaptiveBatchSize>

    init(_ bounds: ClosedRange<Int>, timeout: Duration) {
        portion = Mutex(AdaptiveBatchSize(bounds, in: .seconds(1), timeout: timeout))
    }

    /// Calls `request` with the current page size, and adapts the size to the time that a full page or a timeout took.
    func call<Value>(
        _ request: (Int) async throws(EstoqueError) -> (Value, isFull: Bool)
    ) async throws(EstoqueError) -> Value {
        let rows = portion.withLock { $0.rows }
        let startedAt = ContinuousClock.now
        func noteTime() { portion.withLock { $0.note(rows, took: .now - startedAt) } }
        do {
            let (value, isFull) = try await request(rows)
            if isFull { noteTime() }
            return value
        } catch {
            if error.code == .deadlineExceeded { noteTime() }
            throw error
        }
    }
}
