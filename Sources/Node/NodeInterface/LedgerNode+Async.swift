package import Ledger
package import NIOCore

/// Async wrappers for the callback-based reads and writes.
extension LedgerNode {
    package func submit(_ request: Ledger.Request, _ deadline: NIODeadline) async -> SubmitResult {
        await withCheckedContinuation { continuation in
            submit([request], deadline: deadline) { _, result in
                continuation.resume(returning: result)
            }
        }
    }

    /// Returns the result that a request would have, without changing anything.
    package func validate(_ request: Ledger.Request, _ deadline: NIODeadline) async -> SubmitResult
    {
        await withCheckedContinuation { continuation in
            validate(request, deadline: deadline) { result in
                switch result {
                case .success(let answer): continuation.resume(returning: .answered(answer))
                case .failure(let failure): continuation.resume(returning: .unreadable(failure))
                }
            }
        }
    }

    package func reservation(
        _ id: ReservationID,
        _ consistency: Consistency,
        _ deadline: NIODeadline
    ) async -> Result<Stamped<Reservation?>, ReadFailure> {
        await withCheckedContinuation { continuation in
            find(.reservation(id), consistency: consistency, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
    }

    package func items(
        _ skus: [SKU],
        _ consistency: Consistency,
        _ deadline: NIODeadline
    ) async -> Result<Stamped<[ItemView?]>, ReadFailure> {
        await withCheckedContinuation { continuation in
            items(skus, consistency: consistency, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
    }
}
