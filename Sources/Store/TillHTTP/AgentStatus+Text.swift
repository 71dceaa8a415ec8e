package import AgentCore
import HTTPCommon
import Ledger
import LedgerAPI

extension AgentStatus {
    /// The agent's state as an upper-case name, such as `CONNECTED` or `CUT_OFF`.
    package var word: String {
        switch trouble {
        case .frozen: "FROZEN"
        case .notReady: "NOT_READY"
        case .outboxFull: "OUTBOX_FULL"
        case .diskFull: "DISK_FULL"
        case .tooManyWaiting, .tooManyEdits, .returnUndecided, nil:
            isCutOff ? "CUT_OFF" : "CONNECTED"
        }
    }

    /// An explanation of why the agent can't accept requests, or nil if it can.
    package var detail: String? { trouble?.problem.detail }

    /// The error that keeps the agent from reaching the cluster; nil if it is connected or no attempt has failed yet.
    package var cutOffBy: String? {
        guard isCutOff else { return nil }
        return callFailure ?? registrationRefusal.map(Self.describe)
    }

    private static func describe(_ refusal: Refusal) -> String {
        let problem = LedgerAPI.Problem(refusal)
        let remedy =
            switch refusal {
            case .storeTaken: " with --take-over"
            case .locationNotFound:
                "; correct --location, or create the location with `estoque location upsert`"
            default: ""
            }
        return "\(problem.reason): \(problem.message)\(remedy)"
    }
}
