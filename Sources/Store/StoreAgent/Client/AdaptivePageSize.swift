import GRPCCodes
import LedgerClient
import Synchronization

/// Adapts the number of rows in a request to the link's bandwidth, because facts and grants queue behind the response.
final class AdaptivePageSize: Sendable {
    private let portion: Mutex<AdaptiveBatchSize>

    init(_ bounds: ClosedRange<Int>, timeout: Duration) {
        portion = Mutex(AdaptiveBatchSize(bounds, in: .seconds(1), timeout: timeout))
    }

    /// Makes a call for so many rows, and learns from its time; nothing from one that had hardly any.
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
