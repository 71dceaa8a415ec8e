import Ledger
import LedgerAPI
import Node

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
    /// Returns the error for a write that depends on a read, when that read has failed.
    static func unreadable(_ failure: ReadFailure) -> Problem {
        switch failure {
        case .notReady: Problem(.notReady)
        case .overloaded: Problem(.overloaded)
        case .volumeMissing: Problem(.volumeMissing)
        default: Problem(.notLeader)
        }
    }
}
