import Ledger
import LedgerAPI
import NIOCore
import Replica

/// Reads and writes for those who can wait.
extension LedgerNode {
    func submit(_ request: Ledger.Request, _ deadline: NIODeadline) async -> SubmitResult {
        await withCheckedContinuation { continuation in
            submit([request], deadline: deadline) { _, result in
                continuation.resume(returning: result)
            }
        }
    }

    func reservation(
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

    func items(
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

extension SubmitResult {
    /// The ledger's answer, if the request was done.
    func done() throws(Problem) -> Answer {
        switch self {
        case .answered(let answer):
            if case .refused(let refusal) = answer.outcome { throw Problem(refusal) }
            return answer
        case .noLeader: throw Problem(.notLeader)
        case .overloaded: throw Problem(.overloaded)
        case .unreadable(let failure): throw Problem.unreadable(failure)
        case .unknown: throw Problem(.outcomeUnknown)
        }
    }
}

extension Problem {
    /// What a write is told that needs a read which can't be had.
    static func unreadable(_ failure: ReadFailure) -> Problem {
        switch failure {
        case .notReady: Problem(.notReady)
        case .overloaded: Problem(.overloaded)
        case .volumeMissing: Problem(.volumeMissing)
        default: Problem(.notLeader)
        }
    }
}
